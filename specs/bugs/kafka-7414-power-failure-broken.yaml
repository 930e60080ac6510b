# A power failure causes the halt here. In kafka-7414-broken, elections cause it.
name: kafka-7414-power-failure-broken
title: "KAFKA-7414: a follower halts after its leader loses records in a power failure"
about: >-
  The only ISR member loses an unflushed record in a power failure, restarts and becomes leader. A follower that
  was down still has the record, so its log is longer than the leader's. The follower halts, and halts again
  after every restart. What operators see: after a power failure in a whole rack, the brokers that lost no data keep
  stopping.
model: kafka
generation: kip-101
set: {replicas: 2, min_insync_replicas: 1, records: 1, process_crashes: 1, power_failures: 1, session_expirations: 2, session_recoveries: 0,
      lag_timeouts: 0, max_leader_epoch: 3, out_of_range: halt}
check: [nobody-halts]
expect:
  nobody-halts: {violated: 11}
limits: {states: 50000000}
refs: [R36, KAFKA-7414, KAFKA-3410]
