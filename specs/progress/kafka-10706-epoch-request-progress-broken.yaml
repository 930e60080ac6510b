name: kafka-10706-epoch-request-progress-broken
title: "KAFKA-10706: an endless OffsetsForLeaderEpoch loop blocks replication and writes"
about: >-
  The OffsetsForLeaderEpoch response removes no record and no epoch cache entry, so the follower repeats the request.
  The repeated request changes nothing, so the counterexample stays in its last state forever. What operators see: a
  partition stays in the truncating state while its fetcher is busy.
model: kafka
generation: kip-320
set: {replicas: 2, min_insync_replicas: 1, records: 2, session_expirations: 0, session_recoveries: 0, lag_timeouts: 0,
      max_leader_epoch: 3, planned_elections: 3, fetch_response_hw: after, hw_waits_for_caught_up: off, track_acks: with-hw,
      always_truncate_epoch_cache: off}
fairness: all
check: [follower-catches-up, produce-answered, hw-advances, follower-hw-converges]
expect:
  follower-catches-up: {violated: 10}
  produce-answered: {violated: 10}
  hw-advances: {violated: 10}
  follower-hw-converges: {violated: 13}
limits: {states: 50000000}
refs: [R12, KAFKA-10706]
