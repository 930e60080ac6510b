name: kafka-13916-progress-broken
title: "KAFKA-13916: even with a fenced broker in the ISR, writes complete if all brokers return"
about: >-
  The liveness properties of this spec hold with or without the fix. A fenced broker can join the ISR and be elected,
  but the partition recovers when that broker returns. The spec kafka-13916-broken detects the bug with an
  invariant. What operators see: OfflinePartitionsCount is above zero until the broker returns.
model: kafka
generation: kip-903
set: {replicas: 2, min_insync_replicas: 1, records: 1, session_expirations: 2, session_recoveries: 1, lag_timeouts: 0,
      max_leader_epoch: 2, track_acks: with-hw, isr_join_needs_unfenced_broker: off}
fairness: all
check: [offline-heals, produce-answered]
expect:
  offline-heals: holds
  produce-answered: holds
limits: {states: 50000000}
refs: [R18, KAFKA-13916, KIP-841]
