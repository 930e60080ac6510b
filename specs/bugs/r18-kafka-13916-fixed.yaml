name: r18-kafka-13916-fixed
title: R18. Fenced and stopping brokers may not join the ISR
about: >-
  KIP-841: the leader does not propose brokers that it knows to be fenced or stopping, and the controller
  refuses them with INELIGIBLE_REPLICA. In a cluster: that answer in the leader's log is the remedy at work.
model: kafka
generation: kip-903
set: {replicas: 2, min_insync_replicas: 1, records: 1, fences: 2, unfences: 1, lag_timeouts: 0,
      max_leader_epoch: 2, eligible_not_fenced: on}
check: [fenced-not-in-isr]
expect:
  fenced-not-in-isr: holds
limits: {states: 50000000}
refs: [R18, KAFKA-13916, KIP-841]
