name: kafka-2960-search-fixed
title: Requests that end with the role acknowledge what is there
about: The twin of kafka-2960-search-broken with what 0.10.0 has.
model: kafka
generation: "0.10.2"
set: {replicas: 2, min_insync_replicas: 1, records: 2, fences: 0, unfences: 0, elections: 2, lag_timeouts: 0,
      max_leader_epoch: 2, reply_hw: after, hw_waits_for_caught_up: off, track_acks: with-hw}
check: [ack-is-own-record, acked-all-never-lost, wait-belongs-to-leader]
expect:
  ack-is-own-record: holds
  acked-all-never-lost: holds
  wait-belongs-to-leader: holds
limits: {states: 50000000}
refs: [KAFKA-2960, KAFKA-1148]
