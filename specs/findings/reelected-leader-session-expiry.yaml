# The same as reelected-leader-controlled-shutdown, but the interim leader's session expires.
name: reelected-leader-session-expiry
title: Data loss when a leader is re-elected after its session expires and trusts outdated follower offsets
model: kafka
generation: "4.3"
set: {replicas: 3, min_insync_replicas: 2, records: 1, session_expirations: 1, session_recoveries: 0, lag_timeouts: 0,
      planned_elections: 2, max_leader_epoch: 3, track_acks: with-hw}
check: [acked-all-never-lost, committed-on-leader, hw-within-maximal-isr, isr-recorded-sound]
expect:
  acked-all-never-lost: {violated: 14}
  committed-on-leader: {violated: 14}
  hw-within-maximal-isr: {violated: 12}
  isr-recorded-sound: {violated: 12}
limits: {states: 50000000}
