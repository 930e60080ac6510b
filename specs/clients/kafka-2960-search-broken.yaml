name: kafka-2960-search-broken
title: "KAFKA-2960: data loss when a Produce request is still waiting after its broker loses and regains leadership"
about: >-
  This spec searches for the shortest sequence of steps that triggers the bug. The spec kafka-2960-broken describes
  the bug and replays one example.
model: kafka
generation: "0.10.2"
set: {replicas: 2, min_insync_replicas: 1, records: 2, session_expirations: 0, session_recoveries: 0, planned_elections: 2, lag_timeouts: 0,
      max_leader_epoch: 2, fetch_response_hw: after, hw_waits_for_caught_up: off, track_acks: with-hw, fail_produce_on_leader_change: off}
check: [ack-is-own-record, acked-all-never-lost, wait-belongs-to-leader]
expect:
  ack-is-own-record: {violated: 10}
  acked-all-never-lost: {violated: 10}
  wait-belongs-to-leader: {violated: 4}
limits: {states: 50000000}
refs: [KAFKA-2960, KAFKA-1148]
