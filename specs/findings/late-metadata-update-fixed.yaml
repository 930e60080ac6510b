# The proposed fix for late-metadata-update.
name: late-metadata-update-fixed
title: ISR expansion is safe if the leader ignores metadata updates that repeat an ISR change it has already applied
model: kafka
generation: "4.3"
set: {replicas: 3, min_insync_replicas: 2, records: 1, session_expirations: 0, session_recoveries: 0, lag_timeouts: 1, planned_elections: 1,
      track_acks: with-hw, reapply_same_partition_epoch: off, controlled_shutdowns: 0}
check: [acked-all-never-lost, committed-on-leader, hw-within-controller-isr, hw-within-maximal-isr]
expect:
  acked-all-never-lost: holds
  committed-on-leader: holds
  hw-within-controller-isr: holds
  hw-within-maximal-isr: holds
limits: {states: 50000000}
