name: kafka-19522-progress-fixed
title: "KAFKA-19522: with the fix, the partition recovers when the last known leader returns"
about: >-
  The partition waits for the last known leader with or without the fix, so the verdicts are the same. What operators
  see: OfflinePartitionsCount is above zero until that broker returns.
model: kafka
generation: kip-966
set: {replicas: 2, min_insync_replicas: 2, records: 0, process_crashes: 2, session_expirations: 3, session_recoveries: 3, lag_timeouts: 0,
      max_leader_epoch: 3, last_known_leader_must_be_alive: on}
fairness: all
check: [offline-heals, elr-recovers]
expect:
  offline-heals: holds-within-bounds
  elr-recovers: holds
limits: {states: 50000000}
refs: [R26, KAFKA-19522]
