name: kafka-9835-in-2-4
title: "In 2.4 a consumer can read above the high watermark"
model: kafka
generation: "2.4"
set: {replicas: 2, min_insync_replicas: 1, records: 2, reads: 2, session_expirations: 1, session_recoveries: 1, lag_timeouts: 0, max_leader_epoch: 2, planned_elections: 1, fetch_response_hw: after, hw_waits_for_caught_up: off}
check: [no-uncommitted-exposure]
expect: {no-uncommitted-exposure: violated}
