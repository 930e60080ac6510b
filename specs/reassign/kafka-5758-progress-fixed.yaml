name: kafka-5758-progress-fixed
title: "KAFKA-5758: a follower catches up on its remaining partitions once it gets StopReplica for a reassigned one"
about: >-
  This spec repeats kafka-5758-progress-broken, but the StopReplica request eventually reaches b2. With the fix in Kafka
  1.0, b2 does not have to wait for that request.
model: kafka
generation: "0.11"
set: {replicas: 2, min_insync_replicas: 1, records: 1, session_expirations: 0, session_recoveries: 0, lag_timeouts: 1, planned_elections: 0,
      max_leader_epoch: 0, fetch_response_hw: after, reassignment: process, fetcher_failures: 1}
without: [PartitionFails, OtherFails]
fairness: all
check: [follower-catches-up, joins-isr]
expect:
  follower-catches-up: holds
  joins-isr: holds
limits: {states: 50000000}
refs: [KAFKA-5758]
