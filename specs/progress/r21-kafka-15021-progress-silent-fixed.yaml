name: r21-kafka-15021-progress-silent-fixed
title: R21. A follower that may join is waited for, and when its lag window ends nobody looks
about: >-
  The follower is unfenced again, so that it may join and is waited for; it is silent, the lag window ends,
  and nobody looks at the high watermark. In a cluster: on an idle partition the request times out; the next
  append commits the record.
model: kafka
generation: kip-497
set: {replicas: 2, min_insync_replicas: 1, records: 1, clean_stops: 1, fences: 1, unfences: 1, lag_timeouts:
      1, max_leader_epoch: 2, reply_hw: after, eligible_not_fenced: on, equal_epoch_news: off, track_acks:
      with-hw, hw_ignores_ineligible: on, shrink_bumps_leader_epoch: off}
fairness: silent
check: [produce-answered, hw-advances]
expect:
  produce-answered: {violated: 6}
  hw-advances: {violated: 6}
limits: {states: 50000000}
refs: [R21, KAFKA-15021]
