name: kafka-5758-progress-fixed
title: A follower that is told of another partition catches up with this one
about: >-
  The twin of kafka-5758-progress-broken in which b2 is told in the end: what starves it is the wait. With what 1.0
  has it does not wait at all.
model: kafka
generation: "0.11"
set: {replicas: 2, min_insync_replicas: 1, records: 1, fences: 0, unfences: 0, lag_timeouts: 1, elections: 0,
      max_leader_epoch: 0, reply_hw: after, reassignment: process, fetcher_failures: 1}
without: [PartitionFails, OtherFails]
fairness: all
check: [follower-catches-up, joins-isr]
expect:
  follower-catches-up: holds
  joins-isr: holds
limits: {states: 50000000}
refs: [KAFKA-5758]
