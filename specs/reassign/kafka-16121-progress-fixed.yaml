name: kafka-16121-progress-fixed
title: "KAFKA-16121: with a leader epoch bump, a replica added during KRaft migration joins the ISR"
about: >-
  This spec repeats kafka-16121-progress-broken, but the reassignment starts with a new leader epoch, as it does with
  the ZooKeeper controller.
model: kafka
generation: "2.1"
set: {replicas: 3, initial_replicas: 2, min_insync_replicas: 1, records: 0, session_expirations: 0, session_recoveries: 0, lag_timeouts: 0,
      planned_elections: 0, max_leader_epoch: 2, fetch_response_hw: after, reassignment: process, reassignments: 1,
      reassigned_by: kraft, leader_misses_isr_updates: on}
fairness: all
check: [joins-isr]
expect:
  joins-isr: holds
limits: {states: 50000000}
refs: [KAFKA-16121]
