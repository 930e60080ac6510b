name: kafka-16234-search-broken
title: "KAFKA-16234: electing a replica that was recreated after a disk failure can cause data loss"
about: >-
  This spec searches for the shortest sequence of steps that triggers the bug. The spec kafka-16234-broken describes
  the bug and replays one example.
model: kafka
generation: "3.7"
set: {replicas: 2, min_insync_replicas: 1, records: 1, dir_failures: 1, session_expirations: 1, session_recoveries: 0, lag_timeouts: 0,
      max_leader_epoch: 2, fetch_response_hw: after, drop_stale_fetches: on}
check: [committed-on-leader]
expect:
  committed-on-leader: {violated: 6}
limits: {states: 50000000}
refs: [KAFKA-16234]
