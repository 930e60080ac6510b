# The proposed fix for reelected-leader-stale-offsets also covers controlled shutdown.
name: reelected-leader-controlled-shutdown-fixed
title: Records survive if a leader that is re-elected after a controlled shutdown discards its old follower offsets
model: kafka
generation: "4.3"
set: {replicas: 3, min_insync_replicas: 2, records: 1, session_expirations: 0, lag_timeouts: 0, controlled_shutdowns: 1,
      planned_elections: 2, max_leader_epoch: 3, track_acks: with-hw, reelection_resets_follower_state: on}
check: [acked-all-never-lost, committed-on-leader, hw-within-maximal-isr, isr-recorded-sound]
expect:
  acked-all-never-lost: holds
  committed-on-leader: holds
  hw-within-maximal-isr: holds
  isr-recorded-sound: holds
limits: {states: 50000000}
