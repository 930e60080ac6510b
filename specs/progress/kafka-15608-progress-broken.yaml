name: kafka-15608-progress-broken
title: "KAFKA-15608: a follower retries an out-of-range fetch forever after a log directory move"
about: >-
  The leader loses its current epoch cache entry in a move between log directories, and rejects every fetch as out of
  range. In this spec, the follower only retries the fetch. With the constant out_of_range=truncate, a follower with a
  longer log truncates it, but any other follower still retries. A follower that was fenced never rejoins the ISR, until
  the leader appends a record. What operators see: one partition repeatedly gets OFFSET_OUT_OF_RANGE after a move between
  log directories.
model: kafka
generation: kip-497
set: {replicas: 2, min_insync_replicas: 1, records: 1, log_dir_moves: 1, session_expirations: 1, session_recoveries: 1, lag_timeouts: 0,
      max_leader_epoch: 1, planned_elections: 1, fetch_response_hw: after, hw_waits_for_caught_up: off,
      shrink_bumps_leader_epoch: off, out_of_range: retry, log_dir_move_keeps_epoch: off}
fairness: all
check: [follower-catches-up, joins-isr]
expect:
  follower-catches-up: {violated: 6}
  joins-isr: {violated: 6}
limits: {states: 50000000}
refs: [R28, KAFKA-15608, KAFKA-20961]
