# The rolling-restart version of reelected-leader-stale-offsets. b2 briefly becomes leader and then shuts down,
# which removes it from the ISR. b1 misses that epoch, relies on its stale offset for b3, and acknowledges a
# record that only b1 has. docs/findings.md describes the reproduction on real clusters.
name: reelected-leader-controlled-shutdown
title: Data loss when a leader is re-elected after a controlled shutdown and trusts outdated follower offsets
model: kafka
generation: "4.3"
set: {replicas: 3, min_insync_replicas: 2, records: 1, session_expirations: 0, lag_timeouts: 0, controlled_shutdowns: 1,
      planned_elections: 2, max_leader_epoch: 3, track_acks: with-hw}
check: [acked-all-never-lost, committed-on-leader, hw-within-maximal-isr, isr-recorded-sound]
expect:
  acked-all-never-lost: {violated: 14}
  committed-on-leader: {violated: 14}
  hw-within-maximal-isr: {violated: 12}
  isr-recorded-sound: {violated: 12}
limits: {states: 50000000}
