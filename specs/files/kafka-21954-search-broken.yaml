name: kafka-21954-search-broken
title: "KAFKA-21954: electing a broker that restarted without a log directory can cause data loss"
about: >-
  This spec searches for the shortest sequence of steps that triggers the bug, which needs ELR and several log
  directories. The spec kafka-21954-broken describes the bug and replays one example.
model: kafka
generation: "4.4"
set: {replicas: 2, min_insync_replicas: 2, records: 1, controlled_shutdowns: 2, disk_replacements: 1, session_expirations: 0,
      session_recoveries: 0, planned_elections: 0, lag_timeouts: 0, max_leader_epoch: 3, fetch_response_hw: after}
check: [committed-on-leader]
expect:
  committed-on-leader: {violated: 11}
limits: {states: 50000000}
refs: [KAFKA-21954]
