# The proposed fix: in every new epoch, the leader counts a follower only after that follower fetches. This spec
# checks all properties that the protocol version is expected to satisfy.
name: reelected-leader-stale-offsets-fixed
title: Committed records survive if a re-elected leader discards the follower offsets from its earlier epoch
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 2, records: 2, session_expirations: 0, lag_timeouts: 0,
      planned_elections: 3, max_leader_epoch: 3, fetch_response_hw: after, hw_waits_for_caught_up: off,
      reelection_resets_follower_state: on}
expect:
  committed-on-leader: holds
  hw-within-maximal-isr: holds
  isr-recorded-sound: holds
  remote-leo-sound: holds
symmetry: off
limits: {states: 50000000}
