name: r18-kafka-13916-progress-all-fixed
title: R18. Where everybody returns, progress is the same with fenced brokers kept out of the ISR
about: >-
  The remedy moves when the partition can be led, not whether it can. In a cluster: no partition is led by
  somebody who is not there.
model: kafka
generation: kip-903
set: {replicas: 2, min_insync_replicas: 1, records: 1, fences: 2, unfences: 1, lag_timeouts: 0,
      max_leader_epoch: 2, track_acks: with-hw, eligible_not_fenced: on}
fairness: all
check: [offline-heals, produce-answered]
expect:
  offline-heals: holds
  produce-answered: holds
limits: {states: 50000000}
refs: [R18, KAFKA-13916, KIP-841]
