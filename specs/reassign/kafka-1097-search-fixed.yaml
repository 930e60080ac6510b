name: kafka-1097-search-fixed
title: No broker joins the ISR that is no replica
about: >-
  The twin of kafka-1097-search-broken with what 0.8.1 has. A leader epoch that rises as the reassignment ends,
  alone, would not do before fetches name it.
model: kafka
generation: "0.10.2"
set: {replicas: 3, min_insync_replicas: 1, records: 0, fences: 0, unfences: 0, lag_timeouts: 1, elections: 0,
      max_leader_epoch: 3, reply_hw: after, reassignment: process, reassignments: 1,
      reassignment_raises_epoch: never}
check: [leader-in-isr]
expect:
  leader-in-isr: holds
limits: {states: 50000000}
refs: [KAFKA-1097, KAFKA-1170]
