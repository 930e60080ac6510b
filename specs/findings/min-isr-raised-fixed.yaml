# The proposed fix for min-isr-raised-search.
name: min-isr-raised-fixed
title: Records survive a change to min.insync.replicas if the leader applies that change before any later ISR change
model: kafka
generation: "4.3"
set: {replicas: 2, min_insync_replicas: 1, records: 1, min_isr_changes: 1, session_expirations: 2, session_recoveries: 0, lag_timeouts: 1,
      planned_elections: 0, track_acks: with-hw, fetch_response_hw: after, reapply_same_partition_epoch: off, fence_min_isr_change: on}
check: [acked-all-never-lost, committed-on-leader, elr-complete]
expect:
  acked-all-never-lost: holds
  committed-on-leader: holds
  elr-complete: holds
limits: {states: 50000000}
