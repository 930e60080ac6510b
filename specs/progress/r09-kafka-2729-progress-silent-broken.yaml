name: r09-kafka-2729-progress-silent-broken
title: R09. A leader on a stale version waits for ever for a follower that is back and mute
about: >-
  The follower is fenced and its session is renewed, but it does not fetch any more: outside the ISR its
  fetcher may be mute. The leader has not heard that it is outside, waits for it, and its own removal of the
  follower is refused for ever because the version is not the one it knows. Under fairness all the claims
  hold, for then the follower fetches. In a cluster: "Cached zkVersion ...
  skip updating ISR", and producers with acks=all time out.
model: kafka
generation: hw-truncation
set: {replicas: 2, min_insync_replicas: 1, records: 1, fences: 1, unfences: 1, lag_timeouts: 1,
      max_leader_epoch: 1, reply_hw: after, hw_waits_for_caught_up: off, isr_news_lost: on, track_acks:
      with-hw}
fairness: silent
check: [produce-answered, hw-advances]
expect:
  produce-answered: {violated: 4}
  hw-advances: {violated: 4}
limits: {states: 50000000}
refs: [R09, KAFKA-2729, KIP-497]
