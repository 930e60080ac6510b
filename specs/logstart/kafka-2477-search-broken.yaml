name: kafka-2477-search-broken
title: "KAFKA-2477: a race between append and fetch can make an ISR member delete its log"
about: >-
  This spec searches for the shortest sequence of steps that triggers the bug. The spec kafka-2477-broken describes
  the bug and replays one example.
model: kafka
generation: "0.10.2"
set: {replicas: 2, min_insync_replicas: 1, records: 2, session_expirations: 0, session_recoveries: 0, planned_elections: 0, lag_timeouts: 0,
      max_leader_epoch: 0, fetch_response_hw: after, reads_beyond_end: on, out_of_range_list_offsets: in-steps, out_of_range: truncate,
      out_of_range_empties_log: on}
check: [full-truncation-needed, hw-within-controller-isr]
expect:
  full-truncation-needed: {violated: 8}
  hw-within-controller-isr: {violated: 12}
limits: {states: 50000000}
refs: [KAFKA-2477, KAFKA-2143]
