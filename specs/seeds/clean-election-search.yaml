name: clean-election-search
title: No data loss after a process crash when unclean leader election is disabled
model: kafka
generation: kip-903
set: {replicas: 2, min_insync_replicas: 1, records: 2, process_crashes: 1, session_expirations: 2, session_recoveries: 1, lag_timeouts: 1, max_leader_epoch: 2, unclean_elections: 0, reads: 2, fetch_response_hw: after,
      reapply_same_partition_epoch: off}
check: [committed-never-lost, consumer-repeatable, committed-somewhere]
expect:
  committed-never-lost: holds
  consumer-repeatable: holds
  committed-somewhere: holds
limits: {states: 50000000}
refs: [B21, C12]
