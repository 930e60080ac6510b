# The counterexample is as long as that of isr-expansion-below-epoch-start.
name: kafka-7128-with-alter-partition-broken
title: "KAFKA-7128: data loss when a follower joins the ISR through AlterPartition while missing committed records"
about: >-
  A new leader's high watermark can be below the previous leader's high watermark until the followers fetch. A
  follower that reaches this stale high watermark joins the ISR although it lacks committed records. If that follower
  is then elected leader, the records are lost. What operators see: right after a leader change, the leader logs
  "Expanding ISR" (since 2.7, "ISR updated") for a broker that still lags. The lag shows in that broker's MaxLag
  metric or log end offset.
model: kafka
generation: kip-497
set: {replicas: 3, min_insync_replicas: 1, records: 1, session_expirations: 0, session_recoveries: 0, lag_timeouts: 1,
      max_leader_epoch: 2, planned_elections: 2, fetch_response_hw: after, hw_waits_for_caught_up: off,
      shrink_bumps_leader_epoch: off, ignore_hw_on_divergence: on, isr_join_needs_epoch_start: off, reapply_same_partition_epoch: off,
      drop_stale_fetches: on}
without: [Fence]
check: [committed-on-leader]
expect:
  committed-on-leader: {violated: 15}
limits: {states: 50000000}
refs: [R05, KAFKA-7128, KIP-497]
