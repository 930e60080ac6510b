name: kafka-12996-search-broken
title: "KAFKA-12996: a diverged follower can stop replicating if it fetches below the leader's log start offset"
about: >-
  This spec searches for the shortest sequence of steps that triggers the bug. The spec kafka-12996-broken describes
  the bug and replays one example.
model: kafka
generation: "2.8"
set: {replicas: 2, min_insync_replicas: 1, records: 4, acks: "1", session_expirations: 1, session_recoveries: 1, planned_elections: 1, lag_timeouts: 0,
      max_leader_epoch: 2, fetch_response_hw: after, hw_waits_for_caught_up: off, drop_stale_fetches: on,
      fetcher_truncates_removed_partition: off, deletes: 1}
check: [fetcher-alive]
expect:
  fetcher-alive: {violated: 11}
limits: {states: 50000000}
refs: [KAFKA-12996]
