name: kafka-15608-progress-fixed
title: "KAFKA-15608: followers catch up and rejoin the ISR after a log directory move"
about: >-
  With the fix, the leader keeps its epoch cache entry and can report where the logs diverge. The follower
  truncates if necessary and joins the ISR. What operators see: the follower logs one truncation after the move.
model: kafka
generation: kip-497
set: {replicas: 2, min_insync_replicas: 1, records: 1, log_dir_moves: 1, session_expirations: 1, session_recoveries: 1, lag_timeouts: 0,
      max_leader_epoch: 1, planned_elections: 1, fetch_response_hw: after, hw_waits_for_caught_up: off,
      shrink_bumps_leader_epoch: off, out_of_range: retry, log_dir_move_keeps_epoch: on}
fairness: all
check: [follower-catches-up, joins-isr]
expect:
  follower-catches-up: holds
  joins-isr: holds
limits: {states: 50000000}
refs: [R28, KAFKA-15608, KAFKA-20961]
