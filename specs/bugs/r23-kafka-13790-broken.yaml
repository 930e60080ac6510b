name: r23-kafka-13790-broken
title: R23. News within an epoch move the start of that epoch
about: >-
  A change of ISR or assignment in the same leader epoch made the leader start over: it forgot what it knew of
  its followers and took its present end for the start of the epoch. Followers that had long been beyond the
  start are below it again, and may not join. In a cluster: followers without lag that stay out of the ISR
  after a reassignment or config change, until the next write or leader change.
model: kafka
generation: kip-497
set: {replicas: 2, min_insync_replicas: 1, records: 1, fences: 1, unfences: 1, lag_timeouts: 1,
      max_leader_epoch: 2, reply_hw: after, hw_waits_for_caught_up: off, shrink_bumps_leader_epoch: off,
      same_epoch_keeps_state: off, equal_epoch_news: off}
check: [epoch-start-fixed, committed-on-leader]
expect:
  epoch-start-fixed: {violated: 4}
  committed-on-leader: holds
limits: {states: 50000000}
refs: [R23, KAFKA-13790]
