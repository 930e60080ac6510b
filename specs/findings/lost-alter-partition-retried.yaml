# The same as lost-alter-partition-not-retried, but the leader retries the request.
name: lost-alter-partition-retried
title: "KAFKA-14010: an ISR change is never stuck when a lost AlterPartition request is retried"
model: kafka
generation: "3.1"
set: {replicas: 2, min_insync_replicas: 1, session_expirations: 0, session_recoveries: 0, lost_isr_responses: 1, controlled_shutdowns: 0}
check: [pending-change-under-way]
expect:
  pending-change-under-way: holds
refs: [KAFKA-14010]
limits: {states: 50000000}
