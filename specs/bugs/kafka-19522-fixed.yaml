name: kafka-19522-fixed
title: "KAFKA-19522: the controller elects the last known leader only when that broker is active"
about: >-
  With the fix, the controller elects only an active broker. The partition has no leader until an electable broker is
  running and unfenced. What operators see: OfflinePartitionsCount correctly counts the partition.
model: kafka
generation: kip-966
set: {replicas: 2, min_insync_replicas: 2, records: 0, process_crashes: 3, session_expirations: 3, session_recoveries: 0, lag_timeouts: 0,
      max_leader_epoch: 4, last_known_leader_must_be_alive: on}
check: [fenced-not-in-isr]
expect:
  fenced-not-in-isr: holds
limits: {states: 50000000}
refs: [R26, KAFKA-19522]
