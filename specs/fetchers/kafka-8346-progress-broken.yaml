name: kafka-8346-progress-broken
title: "KAFKA-8346: a follower whose fetcher thread has died never catches up"
about: >-
  This spec checks whether the bug can block progress forever. The spec kafka-8346-broken describes the bug and
  replays one example. All brokers are running, but the fetcher thread is never restarted.
model: kafka
generation: "2.1"
set: {replicas: 2, min_insync_replicas: 1, records: 1, session_expirations: 0, session_recoveries: 0, lag_timeouts: 1, planned_elections: 0,
      max_leader_epoch: 0, fetch_response_hw: after, fetcher_failures: 1}
without: [PartitionFails]
fairness: all
check: [follower-catches-up, joins-isr]
expect:
  follower-catches-up: {violated: 3}
  joins-isr: {violated: 3}
limits: {states: 50000000}
refs: [KAFKA-8346, KIP-461]
