name: r22-kafka-14154-broken
title: R22. A deposed controller calls the leader fenced, and the leader waits for ever
about: >-
  The leader is ahead of the controller that it talks to, which has been deposed or lags. It is told that its
  epoch is fenced, takes that as final, and waits for metadata that it already has: its ISR change stays
  pending, and no other can follow. In a cluster: FENCED_LEADER_EPOCH in the leader's log around a controller
  fail-over, after which that partition's ISR never changes.
model: kafka
generation: kip-497
set: {replicas: 2, min_insync_replicas: 1, records: 1, fences: 1, unfences: 1, lag_timeouts: 1,
      max_leader_epoch: 2, reply_hw: after, hw_waits_for_caught_up: off, shrink_bumps_leader_epoch: off,
      single_controller: off, equal_epoch_news: off}
check: [pending-change-under-way, committed-on-leader]
expect:
  pending-change-under-way: {violated: 4}
  committed-on-leader: holds
limits: {states: 50000000}
refs: [R22, KAFKA-14154]
