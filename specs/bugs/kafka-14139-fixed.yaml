name: kafka-14139-fixed
title: "KAFKA-14139: broker epochs keep a replica that lost its disk out of the ISR (KIP-903)"
about: >-
  With KIP-903, each follower sends its broker epoch in its Fetch requests. The leader includes these epochs in
  AlterPartition. The controller rejects the request if a broker epoch is stale. What operators see: the leader gets
  INELIGIBLE_REPLICA after a follower restarts with a new disk.
model: kafka
generation: kip-903
set: {replicas: 2, min_insync_replicas: 1, records: 1, power_failures: 1, session_expirations: 3, session_recoveries: 3,
      lag_timeouts: 1, max_leader_epoch: 1, fetch_response_hw: after, hw_waits_for_caught_up: off,
      shrink_bumps_leader_epoch: off, reapply_same_partition_epoch: off}
without: [Elect, "LossyCrash b1"]
check: [committed-on-leader]
expect:
  committed-on-leader: holds
limits: {states: 50000000}
refs: [R19, KAFKA-14139, KIP-903]
