name: r23-kafka-13790-fixed
title: R23. Only a new leader epoch starts anything over
about: >-
  The remedy: within an epoch the leader takes over the ISR and keeps the rest, also when the news and the
  answer to its own request arrive with the same partition epoch. In a cluster: no sign.
model: kafka
generation: kip-497
set: {replicas: 2, min_insync_replicas: 1, records: 1, fences: 1, unfences: 1, lag_timeouts: 1,
      max_leader_epoch: 2, reply_hw: after, hw_waits_for_caught_up: off, shrink_bumps_leader_epoch: off,
      same_epoch_keeps_state: on, equal_epoch_news: off}
check: [epoch-start-fixed, committed-on-leader]
expect:
  epoch-start-fixed: holds
  committed-on-leader: holds
limits: {states: 50000000}
refs: [R23, KAFKA-13790]
