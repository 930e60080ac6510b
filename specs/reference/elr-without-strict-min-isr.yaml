name: elr-without-strict-min-isr
title: "KIP-966: eligible leader replicas can lose data if the leader keeps committing below min.insync.replicas"
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 2, records: 1, session_expirations: 3, session_recoveries: 3, lag_timeouts: 0,
      max_leader_epoch: 1, fetch_response_hw: after, hw_waits_for_caught_up: off, shrink_bumps_leader_epoch: off,
      strict_min_isr_hw: off, reapply_same_partition_epoch: off}
without: [Elect, ProposeShrink]
check: [committed-on-leader]
expect:
  committed-on-leader: {violated: 8}
symmetry: off
limits: {states: 50000000}
refs: [KIP-966, KAFKA-15583]
