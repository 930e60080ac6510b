name: kafka-14296-progress-slow-shutdown-fixed
title: "KAFKA-14296: with the fix, producers get responses even if the shutdown never completes"
about: >-
  With the fix, the broker learns that it is no longer the leader, and responds with NOT_LEADER_OR_FOLLOWER. In this
  spec, the broker process never exits, so the property shutdown-completes is violated on purpose. What operators see:
  producers switch to the new leader within one metadata refresh.
model: kafka
generation: kip-497
set: {replicas: 2, min_insync_replicas: 1, records: 1, track_acks: with-hw, controlled_shutdowns: 1, session_expirations: 0,
      session_recoveries: 0, lag_timeouts: 0, max_leader_epoch: 1, fetch_response_hw: after, hw_waits_for_caught_up: off,
      shrink_bumps_leader_epoch: off, ignore_metadata_during_shutdown: off}
without: [Stop]
fairness: all
check: [produce-answered, shutdown-completes]
expect:
  produce-answered: holds
  shutdown-completes: {violated: 3}
limits: {states: 50000000}
refs: [R37, KAFKA-13858, KAFKA-14296]
