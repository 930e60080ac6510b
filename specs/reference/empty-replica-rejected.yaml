# "lag_timeouts: 15" means unlimited.
name: empty-replica-rejected
title: "KIP-903: records survive when the controller rejects ISR expansion with a stale broker epoch"
model: kafka
generation: kip-903
set: {replicas: 2, min_insync_replicas: 1, records: 1, power_failures: 1, session_expirations: 3, session_recoveries: 3,
      lag_timeouts: 15, max_leader_epoch: 1, fetch_response_hw: after, hw_waits_for_caught_up: off,
      shrink_bumps_leader_epoch: off, reapply_same_partition_epoch: off}
without: [Elect, "LossyCrash b1"]
check: [committed-on-leader]
expect:
  committed-on-leader: holds
symmetry: off
limits: {states: 50000000}
refs: [KIP-903, KAFKA-14139]
