# KAFKA-14010: a retry that is due is never sent. Resend is left out, so that a request that is lost is on its
# way to nobody.
name: lost-request-is-not-sent-again
title: An AlterPartition request is lost and never sent again; the leader waits for ever
model: kafka
generation: "3.1"
set: {replicas: 2, min_insync_replicas: 1, fences: 0, unfences: 0, lost_answers: 1}
without: [Resend]
check: [pending-change-under-way]
expect:
  pending-change-under-way: {violated: 3}
refs: [KAFKA-14010]
limits: {states: 50000000}
