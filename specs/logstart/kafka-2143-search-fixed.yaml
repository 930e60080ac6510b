name: kafka-2143-search-fixed
title: "KAFKA-2143: with the fix, a follower never deletes its entire log unnecessarily"
about: This spec runs the same scenario as kafka-2143-search-broken with the fix from Kafka 0.9.0.1.
model: kafka
generation: "0.10.2"
set: {replicas: 2, min_insync_replicas: 1, records: 2, session_expirations: 2, session_recoveries: 1, unclean_elections: 1, planned_elections: 0,
      lag_timeouts: 0, max_leader_epoch: 2, fetch_response_hw: after, hw_waits_for_caught_up: off, out_of_range_list_offsets: in-steps,
      out_of_range_empties_log: off}
check: [full-truncation-needed]
expect:
  full-truncation-needed: holds
limits: {states: 50000000}
refs: [KAFKA-2143]
