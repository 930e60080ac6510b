name: kafka-13916-fixed
title: "KAFKA-13916: fenced and shutting-down brokers cannot join the ISR (KIP-841)"
about: >-
  With KIP-841, the leader does not add a broker to the ISR if it knows that the broker is fenced or shutting down. If
  a leader does try to add such a broker, the controller returns INELIGIBLE_REPLICA. What operators see: the leader
  may log INELIGIBLE_REPLICA, which is expected.
model: kafka
generation: kip-903
set: {replicas: 2, min_insync_replicas: 1, records: 1, session_expirations: 2, session_recoveries: 1, lag_timeouts: 0,
      max_leader_epoch: 2, isr_join_needs_unfenced_broker: on}
check: [fenced-not-in-isr]
expect:
  fenced-not-in-isr: holds
limits: {states: 50000000}
refs: [R18, KAFKA-13916, KIP-841]
