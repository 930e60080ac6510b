name: kafka-16121-progress-broken
title: "KAFKA-16121: during KRaft migration, a replica added by reassignment never joins the ISR"
about: >-
  During a migration to KRaft, brokers in ZooKeeper mode ignore LeaderAndIsr requests that do not increase the leader
  epoch. The KRaft controller adds b3 to the assignment without a new leader epoch. Leader b1 does not learn that b3 is
  a replica, so b3 copies the log but cannot join the ISR. What operators see: a reassignment makes no progress during a
  migration.
model: kafka
generation: "2.1"
set: {replicas: 3, initial_replicas: 2, min_insync_replicas: 1, records: 0, session_expirations: 0, session_recoveries: 0, lag_timeouts: 0,
      planned_elections: 0, max_leader_epoch: 2, fetch_response_hw: after, reassignment: process, reassignments: 1,
      reassigned_by: kraft, reassignment_raises_epoch: removals, leader_misses_isr_updates: on}
fairness: all
check: [joins-isr]
expect:
  joins-isr: {violated: 8}
limits: {states: 50000000}
refs: [KAFKA-16121]
