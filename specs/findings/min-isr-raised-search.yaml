# mc found this bug; see docs/findings.md. The bounds cover both ways in which the leader learns of the smaller
# ISR: a metadata update and an AlterPartition response. The spec disables the bug of late-metadata-update.
name: min-isr-raised-search
title: Data loss when min.insync.replicas is raised with eligible leader replicas enabled
model: kafka
generation: "4.3"
set: {replicas: 2, min_insync_replicas: 1, records: 1, min_isr_changes: 1, session_expirations: 2, session_recoveries: 0, lag_timeouts: 1,
      planned_elections: 0, track_acks: with-hw, fetch_response_hw: after, reapply_same_partition_epoch: off}
check: [acked-all-never-lost, committed-on-leader, elr-complete]
expect:
  acked-all-never-lost: {violated: 8}
  committed-on-leader: {violated: 8}
  elr-complete: {violated: 5}
limits: {states: 50000000}
