name: kafka-2143-search-broken
title: A follower empties its log though its leader's begins no later
about: The search that finds kafka-2143-broken.
model: kafka
generation: "0.10.2"
set: {replicas: 2, min_insync_replicas: 1, records: 2, fences: 2, unfences: 1, unclean_elections: 1, elections: 0,
      lag_timeouts: 0, max_leader_epoch: 2, reply_hw: after, hw_waits_for_caught_up: off, range_questions: in-steps,
      out_of_range_empties_log: on}
check: [full-truncation-needed]
expect:
  full-truncation-needed: {violated: 11}
limits: {states: 50000000}
refs: [KAFKA-2143]
