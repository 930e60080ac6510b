name: kafka-10706-epoch-request-broken
title: "KAFKA-10706: a follower repeats OffsetsForLeaderEpoch forever for an epoch with no records"
about: >-
  After several elections with no writes, a follower's epoch cache ends with epochs that contain no records. The
  leader does not have the last of these empty epochs, so it tells the follower to truncate. The follower finds no
  records to delete, and wrongly keeps the epoch in its cache. The follower therefore reports the same epoch to the
  leader again, and the exchange repeats forever. What operators see: a follower logs "Truncating to ... has no
  effect" for one partition many times a second, and the fetcher's MaxLag grows.
model: kafka
generation: kip-320
set: {replicas: 2, min_insync_replicas: 1, records: 2, session_expirations: 0, session_recoveries: 0, lag_timeouts: 0,
      max_leader_epoch: 3, planned_elections: 3, fetch_response_hw: after, hw_waits_for_caught_up: off}
check: [divergence-shrinks]
expect:
  divergence-shrinks: {violated: 11}
limits: {states: 50000000}
refs: [R12, KAFKA-10706]
