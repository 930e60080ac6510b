# This spec models KAFKA-14010 by disabling the Resend action, so the leader never retries a lost request.
name: lost-alter-partition-not-retried
title: "KAFKA-14010: an ISR change is stuck when a lost AlterPartition request is not retried"
model: kafka
generation: "3.1"
set: {replicas: 2, min_insync_replicas: 1, session_expirations: 0, session_recoveries: 0, lost_isr_responses: 1}
without: [Resend]
check: [pending-change-under-way]
expect:
  pending-change-under-way: {violated: 3}
refs: [KAFKA-14010]
limits: {states: 50000000}
