name: strict-min-isr-alone
title: "KAFKA-15583: pausing commits while the ISR is too small is not enough to prevent data loss"
model: kafka
generation: kip-903
set: {replicas: 3, min_insync_replicas: 2, records: 1, power_failures: 1, session_expirations: 3, session_recoveries: 3,
      lag_timeouts: 0, max_leader_epoch: 3, fetch_response_hw: after, hw_waits_for_caught_up: off,
      shrink_bumps_leader_epoch: off, strict_min_isr_hw: on}
without: [Elect, ProposeShrink, Unfence]
check: [committed-on-leader]
expect:
  committed-on-leader: {violated: 12}
symmetry: off
limits: {states: 50000000}
refs: [KAFKA-15583]
