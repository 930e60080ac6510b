name: patch-release
model: kafka
generation: "3.4.1"
set: {replicas: 2, min_insync_replicas: 1, records: 1, elections: 1, fences: 0, unfences: 0, lag_timeouts: 0, max_leader_epoch: 1}
check: [committed-on-leader]
