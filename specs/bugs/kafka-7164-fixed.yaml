# reelection_resets_follower_state is on to disable a different bug (see reelected-leader-stale-offsets), which
# violates remote-prefix-matches with or without this fix.
name: kafka-7164-fixed
title: "KAFKA-7164: logs match when followers check for truncation in every new leader epoch"
about: >-
  With the fix, a follower pauses fetching whenever the leader epoch changes, even if the same broker is still leader.
  The follower sends OffsetsForLeaderEpoch before it fetches again. What operators see: the fetcher restarts for each
  leader epoch.
model: kafka
generation: kip-320
set: {replicas: 3, min_insync_replicas: 1, records: 2, session_expirations: 0, session_recoveries: 0, lag_timeouts: 0,
      max_leader_epoch: 2, planned_elections: 2, fetch_response_hw: after, hw_waits_for_caught_up: off,
      reelection_resets_follower_state: on, truncate_every_epoch_bump: on}
check: [log-matching-below-hw, remote-prefix-matches]
expect:
  log-matching-below-hw: holds
  remote-prefix-matches: holds
limits: {states: 50000000}
refs: [R06, KAFKA-7164]
