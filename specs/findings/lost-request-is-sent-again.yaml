# The same loss with a leader that retries: the request is sent again.
name: lost-request-is-sent-again
title: An AlterPartition request that is lost is sent again, and the ISR change ends
model: kafka
generation: "3.1"
set: {replicas: 2, min_insync_replicas: 1, fences: 0, unfences: 0, lost_answers: 1}
check: [pending-change-under-way]
expect:
  pending-change-under-way: holds
refs: [KAFKA-14010]
limits: {states: 50000000}
