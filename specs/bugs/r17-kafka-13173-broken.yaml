name: r17-kafka-13173-broken
title: R17. Two sessions expire together, and the second removal undoes the first
about: >-
  Both removals from the ISR are computed from the state before either. The one that is written last brings
  back the broker that the other one took out, fenced as it is, perhaps as leader. In a cluster: a partition
  whose leader or ISR contains a broker that the controller has fenced, after a rack or network failure.
model: kafka
generation: kip-903
set: {replicas: 3, min_insync_replicas: 1, records: 0, fences: 2, unfences: 1, lag_timeouts: 0,
      max_leader_epoch: 3, fence_one_at_a_time: off}
check: [fenced-not-in-isr]
expect:
  fenced-not-in-isr: {violated: 2}
limits: {states: 50000000}
refs: [R17, KAFKA-13173]
