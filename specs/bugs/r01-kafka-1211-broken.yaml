# The shortest lengths are those of V1 and V2 (specs/reference), with fewer bounds. A deposed leader that
# learns of its successor cuts in 7 states, but it is in no ISR then, and has what it cut again before it
# may join: never-truncates-committed is about those who may be elected.
name: r01-kafka-1211-broken
title: R01. A restarted follower cuts a committed record at its stale high watermark and is elected
about: >-
  A follower has a committed record, but has not heard the high watermark that covers it. When it restarts, it
  cuts its log at its own high watermark before it asks anybody; if the leader fails before it has fetched
  again, it leads without the record. In a cluster: the broker's log says that it truncates a partition to an
  offset below what the leader had as its high watermark, right after a restart, and consumers then report
  offsets out of range or see the same offset twice with different records.
model: kafka
generation: hw-truncation
set: {replicas: 2, min_insync_replicas: 1, records: 1, kills: 1, fences: 2, unfences: 0, lag_timeouts: 0,
      max_leader_epoch: 2, restart_before_fence: on, reply_hw: after, hw_waits_for_caught_up: off}
check: [committed-on-leader, hw-within-maximal-isr, never-truncates-committed]
expect:
  committed-on-leader: {violated: 10}
  hw-within-maximal-isr: {violated: 8}
  never-truncates-committed: {violated: 8}
limits: {states: 50000000}
refs: [R01, KAFKA-1211, KIP-101]
