name: r18-kafka-13916-progress-all-broken
title: R18. Where everybody returns, a fenced broker in the ISR stops nothing for ever
about: >-
  Both claims hold with and without the remedy. What is wrong is a state, not an end of progress: a fenced
  broker is in the ISR, and is elected if the leader fails now. The broker returns and the partition goes on;
  fenced-not-in-isr sees the state (r18-kafka-13916-broken). In a cluster: OfflinePartitionsCount above zero
  until it has returned.
model: kafka
generation: kip-903
set: {replicas: 2, min_insync_replicas: 1, records: 1, fences: 2, unfences: 1, lag_timeouts: 0,
      max_leader_epoch: 2, track_acks: with-hw, eligible_not_fenced: off}
fairness: all
check: [offline-heals, produce-answered]
expect:
  offline-heals: holds
  produce-answered: holds
limits: {states: 50000000}
refs: [R18, KAFKA-13916, KIP-841]
