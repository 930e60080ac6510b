name: r33-jepsen-2013-fixed
title: R33. Without unclean election the partition waits for its last ISR member
about: >-
  The remedy is a choice: without unclean election (the default since 0.11, KIP-106) the partition is offline
  until the last member returns; min ISR 2 would have refused the writes in the first place. In a cluster:
  OfflinePartitionsCount.
model: kafka
generation: hw-truncation
set: {replicas: 3, min_insync_replicas: 1, records: 1, kills: 1, fences: 1, unfences: 0, lag_timeouts: 2,
      max_leader_epoch: 1, reply_hw: after, track_acks: with-hw, unclean_elections: 0}
check: [acked-all-never-lost, committed-on-leader]
expect:
  acked-all-never-lost: holds
  committed-on-leader: holds
limits: {states: 50000000}
refs: [R33, KIP-106]
