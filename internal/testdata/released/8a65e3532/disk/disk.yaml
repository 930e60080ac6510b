name: disk
model: kafka
generation: "4.4"
set: {replicas: 2, min_insync_replicas: 2, records: 1, controlled_shutdowns: 2, disk_replacements: 1, session_expirations: 0,
      session_recoveries: 0, planned_elections: 0, checkpoints: 0, lag_timeouts: 0, max_leader_epoch: 2, fetch_response_hw: after}
check: [committed-on-leader]
