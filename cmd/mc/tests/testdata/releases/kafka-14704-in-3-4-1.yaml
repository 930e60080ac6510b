name: kafka-14704-in-3-4-1
title: "3.4.1 has the fix for KAFKA-14704"
model: kafka
generation: "3.4.1"
set: {replicas: 2, min_insync_replicas: 1, records: 2, session_expirations: 1, session_recoveries: 1, lag_timeouts: 1, max_leader_epoch: 1, fetch_response_hw: after, hw_waits_for_caught_up: off, reapply_same_partition_epoch: off}
check: [no-uncommitted-exposure]
expect: {no-uncommitted-exposure: holds}
