name: kafka-19522-progress-broken
title: "KAFKA-19522: even with the bug, the partition recovers when its fenced leader returns"
about: >-
  The controller elects the last known leader while it is down. This spec assumes that every broker returns, so the
  partition recovers with or without the fix. The spec kafka-19522-broken detects the bug with an invariant. The
  spec's limits on session expiries and leader epochs can stop the controller from fencing a dead broker. mc therefore
  reports holds-within-bounds for the property offline-heals. What operators see: OfflinePartitionsCount is 0 while no
  broker serves the partition.
model: kafka
generation: kip-966
set: {replicas: 2, min_insync_replicas: 2, records: 0, process_crashes: 2, session_expirations: 3, session_recoveries: 3, lag_timeouts: 0,
      max_leader_epoch: 3, last_known_leader_must_be_alive: off}
fairness: all
check: [offline-heals, elr-recovers]
expect:
  offline-heals: holds-within-bounds
  elr-recovers: holds
limits: {states: 50000000}
refs: [R26, KAFKA-19522]
