name: unclean-election-search
title: Unclean leader election causes data loss, including records that a consumer has read
model: kafka
generation: kip-903
set: {replicas: 2, min_insync_replicas: 1, records: 2, process_crashes: 1, session_expirations: 2, session_recoveries: 1, lag_timeouts: 1, max_leader_epoch: 2, unclean_elections: 1, reads: 2, fetch_response_hw: after}
check: [committed-never-lost, consumer-repeatable, committed-somewhere]
expect:
  committed-never-lost: {violated: 7}
  consumer-repeatable: {violated: 8}
  committed-somewhere: {violated: 10}
limits: {states: 50000000}
refs: [B21, C13]
