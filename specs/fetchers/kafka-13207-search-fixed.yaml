name: kafka-13207-search-fixed
title: "KAFKA-13207: with the fix, a new leader's old fetcher thread leaves the log alone, which prevents data loss"
about: This spec runs the same scenario as kafka-13207-search-broken with the fix from Kafka 2.8.1 and 3.0.
model: kafka
generation: "2.8"
set: {replicas: 2, min_insync_replicas: 1, records: 1, session_expirations: 0, session_recoveries: 0, planned_elections: 3, lag_timeouts: 0,
      max_leader_epoch: 3, fetch_response_hw: after, hw_waits_for_caught_up: off, ignore_diverging_fetch_offset: on,
      drop_stale_fetches: on, reelection_resets_follower_state: on,
      fetcher_truncates_removed_partition: off}
check: [committed-on-leader, never-truncates-committed]
expect:
  committed-on-leader: holds
  never-truncates-committed: holds
limits: {states: 50000000}
refs: [KAFKA-13207]
