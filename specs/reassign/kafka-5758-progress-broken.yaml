name: kafka-5758-progress-broken
title: "KAFKA-5758: a follower that misses StopReplica for one partition never catches up on the others"
about: >-
  This spec checks whether the bug can block progress forever. The spec kafka-5758-broken describes the bug and
  replays one example. The StopReplica request for the other partition is lost, so all of b2's Fetch requests fail.
model: kafka
generation: "0.11"
set: {replicas: 2, min_insync_replicas: 1, records: 1, session_expirations: 0, session_recoveries: 0, lag_timeouts: 1, planned_elections: 0,
      max_leader_epoch: 0, fetch_response_hw: after, reassignment: process, fetcher_failures: 1}
without: [PartitionFails, OtherFails, OtherStopped]
fairness: all
check: [follower-catches-up, joins-isr]
expect:
  follower-catches-up: {violated: 3}
  joins-isr: {violated: 3}
limits: {states: 50000000}
refs: [KAFKA-5758]
