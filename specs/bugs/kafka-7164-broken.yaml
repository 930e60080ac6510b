# reelection_resets_follower_state is on to disable a different bug (see reelected-leader-stale-offsets), which
# violates remote-prefix-matches with or without this fix.
name: kafka-7164-broken
title: "KAFKA-7164: logs diverge because a follower does not truncate when the same leader is re-elected"
about: >-
  Leadership moves to another broker and back. A follower misses the first change, so it sees the same leader as
  before, only with a newer epoch. Because the leader is the same broker, the follower skips truncation. The leader
  truncated its own log between the elections, so the logs now diverge. What operators see: after two quick leader
  changes, a follower logs no truncation and no "starting fetcher" line for the second change.
model: kafka
generation: kip-320
set: {replicas: 3, min_insync_replicas: 1, records: 2, session_expirations: 0, session_recoveries: 0, lag_timeouts: 0,
      max_leader_epoch: 2, planned_elections: 2, fetch_response_hw: after, hw_waits_for_caught_up: off,
      reelection_resets_follower_state: on, truncate_every_epoch_bump: off}
check: [log-matching-below-hw, remote-prefix-matches]
expect:
  log-matching-below-hw: {violated: 19}
  remote-prefix-matches: {violated: 13}
limits: {states: 50000000}
refs: [R06, KAFKA-7164]
