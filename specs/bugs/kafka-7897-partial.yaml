name: kafka-7897-partial
title: "KAFKA-7897: followers still truncate committed records if an old message format disables the epoch cache"
about: >-
  The released fix disables the epoch cache for old message formats, so followers truncate to their high
  watermark. This avoids the excess truncation but brings back KAFKA-1211: a follower deletes a committed record
  above its stale high watermark. What operators see: as in KAFKA-1211, a follower logs a truncation below the
  leader's high watermark.
model: kafka
generation: kip-320
set: {replicas: 2, min_insync_replicas: 1, records: 2, session_expirations: 1, session_recoveries: 1, lag_timeouts: 0,
      max_leader_epoch: 2, planned_elections: 2, fetch_response_hw: after, hw_waits_for_caught_up: off,
      cache_without_batch_epochs: on, register_epoch_on_election: off}
check: [never-truncates-committed, remote-prefix-matches]
expect:
  never-truncates-committed: {violated: 8}
  remote-prefix-matches: {violated: 9}
limits: {states: 50000000}
refs: [R08, KAFKA-7897]
