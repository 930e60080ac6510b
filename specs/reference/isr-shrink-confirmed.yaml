# "lag_timeouts: 15" means unlimited.
name: isr-shrink-confirmed
title: "KIP-497: an ISR shrink is safe when the leader waits for the controller to confirm it"
model: kafka
generation: kip-497
set: {replicas: 2, min_insync_replicas: 1, records: 1, session_expirations: 1, session_recoveries: 1, lag_timeouts: 15,
      max_leader_epoch: 1, fetch_response_hw: after, hw_waits_for_caught_up: off, shrink_bumps_leader_epoch: off,
      ignore_hw_on_divergence: on, reapply_same_partition_epoch: off}
without: [Elect]
check: [committed-on-leader, hw-within-maximal-isr, hw-within-controller-isr]
expect:
  committed-on-leader: holds
  hw-within-maximal-isr: holds
  hw-within-controller-isr: holds
symmetry: off
limits: {states: 50000000}
refs: [KIP-497]
