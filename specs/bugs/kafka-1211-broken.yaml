# The counterexamples are as long as those of specs/reference/hw-truncation-*, within smaller bounds. A former
# leader can truncate a committed record after only 6 steps, but it is outside the ISR and must fetch the record
# again to rejoin. never-truncates-committed covers only electable replicas.
name: kafka-1211-broken
title: "KAFKA-1211: data loss when a follower truncates to a stale high watermark and is elected"
about: >-
  A follower has a committed record, but its own high watermark has not passed the record yet. On restart, the
  follower truncates its log to that stale high watermark. If the leader fails before the follower fetches the record
  again, the follower becomes leader without the record. What operators see: right after a restart, a broker logs a
  truncation below the leader's high watermark. Consumers then report offsets out of range, or read different records
  at the same offset.
model: kafka
generation: hw-truncation
set: {replicas: 2, min_insync_replicas: 1, records: 1, process_crashes: 1, session_expirations: 2, session_recoveries: 0, lag_timeouts: 0,
      max_leader_epoch: 2, restart_before_fence: on, fetch_response_hw: after, hw_waits_for_caught_up: off}
check: [committed-on-leader, hw-within-maximal-isr, never-truncates-committed]
expect:
  committed-on-leader: {violated: 10}
  hw-within-maximal-isr: {violated: 8}
  never-truncates-committed: {violated: 8}
limits: {states: 50000000}
refs: [R01, KAFKA-1211, KIP-101]
