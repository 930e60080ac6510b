name: elr-with-strict-min-isr
title: "KIP-966: electing an eligible leader replica is safe if commits stop while the ISR is below min.insync.replicas"
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 2, records: 1, session_expirations: 3, session_recoveries: 3, lag_timeouts: 0,
      max_leader_epoch: 1, fetch_response_hw: after, hw_waits_for_caught_up: off, shrink_bumps_leader_epoch: off,
      reapply_same_partition_epoch: off}
without: [Elect, ProposeShrink]
check: [committed-on-leader]
expect:
  committed-on-leader: holds
symmetry: off
limits: {states: 50000000}
refs: [KIP-966, KAFKA-15583]
