name: r21-kafka-15021-progress-silent-broken
title: R21. Where who has left may be silent, the wait ends with the lag window and nobody looks
about: >-
  The high watermark waits for a caught-up follower outside the ISR that is silent. The lag window ends, and
  with it the reason to wait, but nobody looks at the high watermark then. The remedy is about who is waited
  for, so both forms do it. In a cluster: on an idle partition the request times out; the next append commits
  the record.
model: kafka
generation: kip-497
set: {replicas: 2, min_insync_replicas: 1, records: 1, clean_stops: 1, fences: 1, unfences: 1, lag_timeouts:
      1, max_leader_epoch: 2, reply_hw: after, eligible_not_fenced: on, equal_epoch_news: off, track_acks:
      with-hw, hw_ignores_ineligible: off, shrink_bumps_leader_epoch: on}
fairness: silent
check: [produce-answered, hw-advances]
expect:
  produce-answered: {violated: 8}
  hw-advances: {violated: 8}
limits: {states: 50000000}
refs: [R21, KAFKA-15021]
