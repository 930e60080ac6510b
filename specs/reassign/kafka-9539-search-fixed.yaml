name: kafka-9539-search-fixed
title: No replica in the ISR is deleted
about: >-
  The twin of kafka-9539-search-broken with what 2.6 has. Without the leader epoch in fetch sessions, which 2.5
  brought (KAFKA-9338), b2 could join the ISR again by a fetch of an earlier epoch, and obey the request then.
model: kafka
generation: "2.1"
set: {replicas: 2, min_insync_replicas: 1, records: 1, fences: 0, unfences: 0, lag_timeouts: 0, elections: 0,
      max_leader_epoch: 3, reply_hw: after, reassignment: process, reassignments: 2, stop_replica_without_epoch: off,
      session_forgets_epoch: off}
check: [hw-within-controller-isr]
expect:
  hw-within-controller-isr: holds
limits: {states: 50000000}
refs: [KAFKA-9539, KIP-570]
