# "lag_timeouts: 15" means unlimited. "idle_follower_stays_in_isr: on" keeps a follower in the ISR while it is at the
# leader's log end offset.
name: hw-truncation-in-isr
title: "KIP-101: without leader epochs, an ISR member truncates below the leader's high watermark"
model: kafka
generation: hw-truncation
set: {replicas: 2, min_insync_replicas: 1, records: 1, process_crashes: 1, session_expirations: 2, session_recoveries: 2,
      lag_timeouts: 15, max_leader_epoch: 2, fetch_response_hw: after, hw_waits_for_caught_up: off,
      shrink_bumps_leader_epoch: off, idle_follower_stays_in_isr: on,
      restart_before_fence: on}
without: [Elect]
check: [hw-within-maximal-isr, hw-within-controller-isr]
expect:
  hw-within-maximal-isr: {violated: 8}
  hw-within-controller-isr: {violated: 8}
symmetry: off
limits: {states: 50000000}
refs: [KIP-101]
