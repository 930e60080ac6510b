name: r26-kafka-19522-broken
title: R26. The last known leader is elected though it is not there
about: >-
  ISR and ELR are both empty because everybody came back from an unclean stop; what is left is the memory of
  the last leader. It was chosen without a look at whether it is there, and the partition has a leader that is
  down. In a cluster: a partition with a leader that is fenced, and LastKnownElr naming it, until that broker
  returns.
model: kafka
generation: kip-966
set: {replicas: 2, min_insync_replicas: 2, records: 0, kills: 3, fences: 3, unfences: 0, lag_timeouts: 0,
      max_leader_epoch: 4, last_known_leader_must_be_alive: off}
check: [fenced-not-in-isr]
expect:
  fenced-not-in-isr: {violated: 8}
limits: {states: 50000000}
refs: [R26, KAFKA-19522]
