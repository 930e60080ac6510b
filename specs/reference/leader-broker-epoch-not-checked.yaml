# "lag_timeouts: 15" means unlimited.
name: leader-broker-epoch-not-checked
title: "KIP-497: data loss if the controller accepts an AlterPartition request that a leader sent before it restarted"
model: kafka
generation: kip-497
set: {replicas: 2, min_insync_replicas: 1, records: 1, process_crashes: 1, session_expirations: 2, session_recoveries: 2,
      lag_timeouts: 15, max_leader_epoch: 2, fetch_response_hw: after, hw_waits_for_caught_up: off,
      shrink_bumps_leader_epoch: off, ignore_hw_on_divergence: on, restart_before_fence: on,
      alter_partition_checks_broker_epoch: off, reapply_same_partition_epoch: off}
without: [Elect]
check: [committed-on-leader]
expect:
  committed-on-leader: {violated: 12}
symmetry: off
limits: {states: 50000000}
refs: [KIP-497]
