name: kafka-7897-broken
title: "KAFKA-7897: followers truncate committed records when the message format has no epochs"
about: >-
  Records in an old message format carry no leader epoch, so they add nothing to the epoch cache. Since the fix for
  KAFKA-7415, however, a broker adds a cache entry when it becomes leader. Each broker's cache therefore lists only
  the epochs in which that broker was leader. Followers still rely on the incomplete cache to decide where to
  truncate. OffsetsForLeaderEpoch returns an offset that is far too low, and the followers delete committed records.
  What operators see: followers truncate thousands of records after a leader change, with log.message.format.version
  (or a topic's message.format.version) below 0.11.
model: kafka
generation: kip-320
set: {replicas: 2, min_insync_replicas: 1, records: 2, session_expirations: 1, session_recoveries: 1, lag_timeouts: 0,
      max_leader_epoch: 2, planned_elections: 2, fetch_response_hw: after, hw_waits_for_caught_up: off,
      cache_without_batch_epochs: on}
check: [never-truncates-committed, remote-prefix-matches]
expect:
  never-truncates-committed: {violated: 8}
  remote-prefix-matches: {violated: 9}
limits: {states: 50000000}
refs: [R08, KAFKA-7897]
