name: kafka-7164-progress-fixed
title: "KAFKA-7164: a follower that checks for truncation in every epoch eventually catches up"
about: >-
  With the fix, the follower finds its truncation offset in every new leader epoch before it fetches. What operators
  see: the follower logs a truncation after the second leader change.
model: kafka
generation: kip-320
set: {replicas: 3, min_insync_replicas: 1, records: 2, session_expirations: 0, session_recoveries: 0, lag_timeouts: 0,
      max_leader_epoch: 2, planned_elections: 2, fetch_response_hw: after, hw_waits_for_caught_up: off,
      reelection_resets_follower_state: on, truncate_every_epoch_bump: on}
fairness: all
check: [follower-catches-up]
expect:
  follower-catches-up: holds
limits: {states: 50000000}
refs: [R06, KAFKA-7164]
