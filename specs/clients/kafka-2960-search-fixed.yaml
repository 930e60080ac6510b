name: kafka-2960-search-fixed
title: "KAFKA-2960: with the fix, a leader acknowledges only records that are in its log"
about: This spec runs the same scenario as kafka-2960-search-broken with the fix from Kafka 0.10.0.
model: kafka
generation: "0.10.2"
set: {replicas: 2, min_insync_replicas: 1, records: 2, session_expirations: 0, session_recoveries: 0, planned_elections: 2, lag_timeouts: 0,
      max_leader_epoch: 2, fetch_response_hw: after, hw_waits_for_caught_up: off, track_acks: with-hw}
check: [ack-is-own-record, acked-all-never-lost, wait-belongs-to-leader]
expect:
  ack-is-own-record: holds
  acked-all-never-lost: holds
  wait-belongs-to-leader: holds
limits: {states: 50000000}
refs: [KAFKA-2960, KAFKA-1148]
