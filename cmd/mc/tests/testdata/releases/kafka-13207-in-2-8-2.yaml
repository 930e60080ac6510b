name: kafka-13207-in-2-8-2
title: "2.8.2 has the fixes of 2.8.1"
model: kafka
generation: "2.8.2"
set: {replicas: 2, min_insync_replicas: 1, records: 1, fences: 0, unfences: 0, elections: 3, lag_timeouts: 0, max_leader_epoch: 3, reply_hw: after, hw_waits_for_caught_up: off, diverge_skips_state_update: on, drop_stale_fetches: on, reelection_resets_remotes: on}
check: [committed-on-leader]
expect: {committed-on-leader: holds}
