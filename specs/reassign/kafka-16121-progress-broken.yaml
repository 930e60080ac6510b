name: kafka-16121-progress-broken
title: A leader never hears of a replica that comes without a new leader epoch
about: >-
  In a migration the controller of KRaft moves replicas of brokers that take news from ZooKeeper's: they hear of a
  new leader epoch only. A reassignment that brings b3 raises none as it begins, so that b1 does not count b3, which
  copies everything and never joins the ISR. In a cluster: a reassignment that makes no progress during a migration.
model: kafka
generation: "2.1"
set: {replicas: 3, initial_replicas: 2, min_insync_replicas: 1, records: 0, fences: 0, unfences: 0, lag_timeouts: 0,
      elections: 0, max_leader_epoch: 2, reply_hw: after, reassignment: process, reassignments: 1,
      reassigned_by: kraft, reassignment_raises_epoch: removals, isr_news_lost: on}
fairness: all
check: [joins-isr]
expect:
  joins-isr: {violated: 8}
limits: {states: 50000000}
refs: [KAFKA-16121]
