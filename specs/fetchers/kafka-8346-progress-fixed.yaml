name: kafka-8346-progress-fixed
title: "KAFKA-8346: with the fix, an error in one partition does not stop a follower from catching up on the others"
about: This spec runs the same scenario as kafka-8346-progress-broken with the fix from Kafka 2.3.
model: kafka
generation: "2.1"
set: {replicas: 2, min_insync_replicas: 1, records: 1, session_expirations: 0, session_recoveries: 0, lag_timeouts: 1, planned_elections: 0,
      max_leader_epoch: 0, fetch_response_hw: after, fetcher_failures: 1,
      partition_error_kills_fetcher: off}
without: [PartitionFails]
fairness: all
check: [follower-catches-up, joins-isr]
expect:
  follower-catches-up: holds
  joins-isr: holds
limits: {states: 50000000}
refs: [KAFKA-8346, KIP-461]
