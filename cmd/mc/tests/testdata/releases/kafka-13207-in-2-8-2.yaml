name: kafka-13207-in-2-8-2
title: "2.8.2 has the fixes of 2.8.1"
model: kafka
generation: "2.8.2"
set: {replicas: 2, min_insync_replicas: 1, records: 1, session_expirations: 0, session_recoveries: 0, planned_elections: 3, lag_timeouts: 0, max_leader_epoch: 3, fetch_response_hw: after, hw_waits_for_caught_up: off, ignore_diverging_fetch_offset: on, drop_stale_fetches: on, reelection_resets_follower_state: on}
check: [committed-on-leader]
expect: {committed-on-leader: holds}
