name: kafka-10706-progress-fixed
title: "KAFKA-10706: the follower eventually leaves the truncation loop and catches up"
about: >-
  With the fix, the follower truncates its epoch cache even if it removes no record. Each response from the leader
  then lowers the latest epoch in the follower's cache until it reaches an epoch that the leader also has. What
  operators see: the follower truncates at most once for each leader change.
model: kafka
generation: kip-497
set: {replicas: 2, min_insync_replicas: 1, records: 2, session_expirations: 0, session_recoveries: 0, lag_timeouts: 0,
      max_leader_epoch: 3, planned_elections: 3, fetch_response_hw: after, hw_waits_for_caught_up: off, ignore_hw_on_divergence: on,
      track_acks: with-hw, always_truncate_epoch_cache: on}
fairness: all
check: [follower-catches-up, produce-answered, hw-advances, follower-hw-converges]
expect:
  follower-catches-up: holds
  produce-answered: holds
  hw-advances: holds
  follower-hw-converges: holds
limits: {states: 50000000}
refs: [R12, KAFKA-10706]
