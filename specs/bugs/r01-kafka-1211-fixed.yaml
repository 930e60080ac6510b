name: r01-kafka-1211-fixed
title: R01. A restarted follower asks where its last epoch ends, and cuts nothing that is committed
about: >-
  KIP-101: the follower asks the leader where its last epoch ends instead of going by its own high watermark.
  The leader still has the record in that epoch, so nothing is cut. In a cluster: since 0.11 the
  leader-epoch-checkpoint file exists for every partition, and the log line about a truncation names an epoch.
model: kafka
generation: kip-101
set: {replicas: 2, min_insync_replicas: 1, records: 1, kills: 1, fences: 2, unfences: 0, lag_timeouts: 0,
      max_leader_epoch: 2, restart_before_fence: on, reply_hw: after, hw_waits_for_caught_up: off,
      truncate_every_epoch_bump: on}
check: [committed-on-leader, hw-within-maximal-isr, never-truncates-committed]
expect:
  committed-on-leader: holds
  hw-within-maximal-isr: holds
  never-truncates-committed: holds
limits: {states: 50000000}
refs: [R01, KAFKA-1211, KIP-101]
