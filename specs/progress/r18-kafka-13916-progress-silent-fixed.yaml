name: r18-kafka-13916-progress-silent-fixed
title: R18. Keeping fenced brokers out of the ISR does not make the leader look when a lag window ends
about: >-
  The same run as without the remedy. In a cluster: on an idle partition the request times out.
model: kafka
generation: kip-903
set: {replicas: 2, min_insync_replicas: 1, records: 1, fences: 2, unfences: 1, lag_timeouts: 1,
      max_leader_epoch: 2, track_acks: with-hw, eligible_not_fenced: on}
fairness: silent
check: [produce-answered]
expect:
  produce-answered: {violated: 7}
limits: {states: 50000000}
refs: [R18, KAFKA-13916, KIP-841]
