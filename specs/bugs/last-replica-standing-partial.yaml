# The counterexample is as long as that of strict-min-isr-alone.
name: last-replica-standing-partial
title: "KIP-966: pausing commits while the ISR is too small does not by itself prevent data loss"
about: >-
  In Kafka 3.7, the high watermark stops advancing while the ISR is smaller than min.insync.replicas, so the last ISR
  member cannot commit alone. That broker is still elected after a power failure, so records committed earlier can be
  lost. What operators see: as before 3.7, healthy brokers truncate after the last ISR member restarts.
model: kafka
generation: kip-903
set: {replicas: 3, min_insync_replicas: 2, records: 1, power_failures: 1, session_expirations: 3, session_recoveries: 0,
      lag_timeouts: 0, max_leader_epoch: 3, fetch_response_hw: after, hw_waits_for_caught_up: off,
      shrink_bumps_leader_epoch: off, strict_min_isr_hw: on}
without: [Elect, ProposeShrink, Unfence]
check: [committed-on-leader]
expect:
  committed-on-leader: {violated: 12}
limits: {states: 50000000}
refs: [R24, KIP-966, KAFKA-15583]
