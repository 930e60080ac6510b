name: kafka-2143-search-broken
title: "KAFKA-2143: an out-of-range fetch can make a follower delete its log unnecessarily"
about: >-
  This spec searches for the shortest sequence of steps that triggers the bug. The spec kafka-2143-broken describes
  the bug and replays one example.
model: kafka
generation: "0.10.2"
set: {replicas: 2, min_insync_replicas: 1, records: 2, session_expirations: 2, session_recoveries: 1, unclean_elections: 1, planned_elections: 0,
      lag_timeouts: 0, max_leader_epoch: 2, fetch_response_hw: after, hw_waits_for_caught_up: off, out_of_range_list_offsets: in-steps,
      out_of_range_empties_log: on}
check: [full-truncation-needed]
expect:
  full-truncation-needed: {violated: 11}
limits: {states: 50000000}
refs: [KAFKA-2143]
