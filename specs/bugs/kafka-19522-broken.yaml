name: kafka-19522-broken
title: "KAFKA-19522: the controller elects the last known leader while that broker is fenced"
about: >-
  The ISR and the eligible leader replicas (ELR) are both empty, because every replica had an unclean shutdown. The
  controller falls back to electing the partition's most recent leader (the last known leader), without checking that
  this broker is running. What operators see: the topic description lists a fenced broker in both the Leader and
  LastKnownElr fields until that broker returns.
model: kafka
generation: kip-966
set: {replicas: 2, min_insync_replicas: 2, records: 0, process_crashes: 3, session_expirations: 3, session_recoveries: 0, lag_timeouts: 0,
      max_leader_epoch: 4, last_known_leader_must_be_alive: off}
check: [fenced-not-in-isr]
expect:
  fenced-not-in-isr: {violated: 8}
limits: {states: 50000000}
refs: [R26, KAFKA-19522]
