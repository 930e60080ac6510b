name: kafka-13790-broken
title: "KAFKA-13790: a metadata update wrongly moves the leader's epoch start offset, which keeps followers out of the ISR"
about: >-
  A metadata update changes the ISR or the replica assignment, but not the leader epoch. The leader wrongly discards
  what it knows about its followers' progress. The leader also acts as if its epoch had only started at the current
  log end offset. A follower must reach the start of the leader's epoch to join the ISR, so followers that are
  slightly behind are kept out. What operators see: after a reassignment or config change, followers without lag stay
  out of the ISR until the next write or leader change.
model: kafka
generation: kip-497
set: {replicas: 2, min_insync_replicas: 1, records: 1, session_expirations: 1, session_recoveries: 1, lag_timeouts: 1,
      max_leader_epoch: 2, fetch_response_hw: after, hw_waits_for_caught_up: off, shrink_bumps_leader_epoch: off,
      same_epoch_keeps_state: off, reapply_same_partition_epoch: off}
check: [epoch-start-fixed, committed-on-leader]
expect:
  epoch-start-fixed: {violated: 4}
  committed-on-leader: holds
limits: {states: 50000000}
refs: [R23, KAFKA-13790]
