name: kafka-15324-search
title: "KAFKA-15324: a small cluster loses no data even if reassignments do not raise the leader epoch"
about: >-
  KAFKA-15324 proposed keeping the leader epoch when a reassignment removes a replica; the change was never merged.
  The invariants hold because the controller admits only assigned replicas to the ISR. The spec assumes that two
  unrelated bugs are fixed: a metadata update that discards a pending ISR expansion, and stale follower state on a
  re-elected leader.
model: kafka
generation: "3.6"
set: {replicas: 3, initial_replicas: 2, min_insync_replicas: 1, records: 1, session_expirations: 0, session_recoveries: 0, lag_timeouts: 1,
      planned_elections: 0, max_leader_epoch: 1, fetch_response_hw: after, reassignment: process, reassignments: 1,
      reassignment_raises_epoch: never, reapply_same_partition_epoch: off, reelection_resets_follower_state: on}
check: [committed-on-leader, hw-within-controller-isr, leader-in-isr]
expect:
  committed-on-leader: holds
  hw-within-controller-isr: holds
  leader-in-isr: holds
limits: {states: 50000000}
refs: [KAFKA-15324]
