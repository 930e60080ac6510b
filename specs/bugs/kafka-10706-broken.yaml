name: kafka-10706-broken
title: "KAFKA-10706: a follower is stuck in a truncation loop on an epoch that has no records"
about: >-
  After several elections with no writes, a follower's epoch cache ends with epochs that contain no records. The
  leader does not have the last of these empty epochs, so it tells the follower to truncate. The follower finds no
  records to delete, and wrongly keeps the epoch in its cache. The follower therefore reports the same epoch to the
  leader again, and the exchange repeats forever. What operators see: a follower logs "Truncating to ... has no
  effect" for one partition many times a second, and the fetcher's MaxLag grows.
model: kafka
generation: kip-497
set: {replicas: 2, min_insync_replicas: 1, records: 1, session_expirations: 0, session_recoveries: 0, lag_timeouts: 0,
      max_leader_epoch: 3, planned_elections: 3, fetch_response_hw: after, hw_waits_for_caught_up: off, ignore_hw_on_divergence: on,
      always_truncate_epoch_cache: off}
check: [divergence-shrinks]
expect:
  divergence-shrinks: {violated: 9}
limits: {states: 50000000}
refs: [R12, KAFKA-10706]
