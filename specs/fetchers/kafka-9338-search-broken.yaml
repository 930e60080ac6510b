name: kafka-9338-search-broken
title: "KAFKA-9338: logs can diverge because fetch sessions skip the leader epoch check"
about: >-
  This spec searches for the shortest sequence of steps that triggers the bug. The spec kafka-9338-broken describes
  the bug and replays one example. The fault bounds are the same as in kafka-6880-fixed.
model: kafka
generation: "2.1"
set: {replicas: 3, min_insync_replicas: 1, records: 2, session_expirations: 0, session_recoveries: 0, lag_timeouts: 0,
      max_leader_epoch: 2, planned_elections: 2, fetch_response_hw: after, hw_waits_for_caught_up: off, always_truncate_epoch_cache: on}
without: [Shrink]
check: [log-matching-below-hw]
expect:
  log-matching-below-hw: {violated: 18}
limits: {states: 50000000}
refs: [KAFKA-9338, KIP-227, KIP-320]
