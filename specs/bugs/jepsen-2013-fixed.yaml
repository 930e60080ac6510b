name: jepsen-2013-fixed
title: "KIP-106: acknowledged records survive with unclean leader election off (Jepsen 2013)"
about: >-
  With unclean leader election disabled (the default since 0.11), the partition stays offline until the last ISR
  member returns. With min.insync.replicas=2, the isolated leader would have rejected the writes. What operators see:
  OfflinePartitionsCount is above zero.
model: kafka
generation: hw-truncation
set: {replicas: 3, min_insync_replicas: 1, records: 1, process_crashes: 1, session_expirations: 1, session_recoveries: 0, lag_timeouts: 2,
      max_leader_epoch: 1, fetch_response_hw: after, track_acks: with-hw, unclean_elections: 0}
check: [acked-all-never-lost, committed-on-leader]
expect:
  acked-all-never-lost: holds
  committed-on-leader: holds
limits: {states: 50000000}
refs: [R33, KIP-106]
