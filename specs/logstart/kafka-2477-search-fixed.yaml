name: kafka-2477-search-fixed
title: A member of the ISR that was served what is covered keeps its log
about: The twin of kafka-2477-search-broken with what 0.9.0.0 has.
model: kafka
generation: "0.10.2"
set: {replicas: 2, min_insync_replicas: 1, records: 2, fences: 0, unfences: 0, elections: 0, lag_timeouts: 0,
      max_leader_epoch: 0, reply_hw: after, reads_beyond_end: off, range_questions: in-steps, out_of_range: truncate,
      out_of_range_empties_log: on}
check: [full-truncation-needed, hw-within-controller-isr]
expect:
  full-truncation-needed: holds
  hw-within-controller-isr: holds
limits: {states: 50000000}
refs: [KAFKA-2477, KAFKA-2143]
