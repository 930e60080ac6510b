# "lag_timeouts: 15" means unlimited.
name: isr-shrink-unconfirmed
title: "KIP-497: data loss if the leader applies an ISR shrink before the controller confirms it"
model: kafka
generation: kip-497
set: {replicas: 2, min_insync_replicas: 1, records: 1, session_expirations: 1, session_recoveries: 1, lag_timeouts: 15,
      max_leader_epoch: 1, fetch_response_hw: after, hw_waits_for_caught_up: off, shrink_bumps_leader_epoch: off,
      ignore_hw_on_divergence: on, shrink_isr_before_confirmation: on}
without: [Elect]
check: [committed-on-leader, hw-within-controller-isr]
expect:
  committed-on-leader: {violated: 5}
  hw-within-controller-isr: {violated: 3}
symmetry: off
limits: {states: 50000000}
refs: [KIP-497]
