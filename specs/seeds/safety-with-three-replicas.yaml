name: safety-with-three-replicas
title: The safety checks pass with three replicas, eligible leader replicas enabled and one power failure
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 2, records: 1, power_failures: 1, session_expirations: 2, session_recoveries: 1, lag_timeouts: 1, max_leader_epoch: 1, fetch_response_hw: after,
      reapply_same_partition_epoch: off, alter_requests: one}
check: [leader-in-isr, isr-non-empty, one-leader-per-epoch, log-matching-below-hw, leader-hw-monotone,
        follower-hw-within-log, hw-needs-min-isr, single-pending, isr-within-maximal, epochs-monotone,
        elr-well-formed, elr-complete, committed-on-leader, committed-somewhere]
limits: {states: 4000000}
refs: [A03, A31, B12, B27, B28, B30, KIP-966]
