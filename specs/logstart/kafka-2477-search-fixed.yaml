name: kafka-2477-search-fixed
title: "KAFKA-2477: with the fix, a race between append and fetch never empties a follower's log"
about: This spec runs the same scenario as kafka-2477-search-broken with the fix from Kafka 0.9.0.0.
model: kafka
generation: "0.10.2"
set: {replicas: 2, min_insync_replicas: 1, records: 2, session_expirations: 0, session_recoveries: 0, planned_elections: 0, lag_timeouts: 0,
      max_leader_epoch: 0, fetch_response_hw: after, reads_beyond_end: off, out_of_range_list_offsets: in-steps, out_of_range: truncate,
      out_of_range_empties_log: on}
check: [full-truncation-needed, hw-within-controller-isr]
expect:
  full-truncation-needed: holds
  hw-within-controller-isr: holds
limits: {states: 50000000}
refs: [KAFKA-2477, KAFKA-2143]
