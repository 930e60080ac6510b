name: kafka-14296-progress-fixed
title: "KAFKA-14296: with the fix, controlled shutdown completes and producers get responses"
about: >-
  The liveness properties of this spec hold with or without the fix. What operators see: no sign of this in logs or
  metrics.
model: kafka
generation: kip-497
set: {replicas: 2, min_insync_replicas: 1, records: 1, track_acks: with-hw, controlled_shutdowns: 1, session_expirations: 0,
      session_recoveries: 0, lag_timeouts: 0, max_leader_epoch: 1, fetch_response_hw: after, hw_waits_for_caught_up: off,
      shrink_bumps_leader_epoch: off, ignore_metadata_during_shutdown: off}
fairness: all
check: [produce-answered, shutdown-completes]
expect:
  produce-answered: holds
  shutdown-completes: holds
limits: {states: 50000000}
refs: [R37, KAFKA-13858, KAFKA-14296]
