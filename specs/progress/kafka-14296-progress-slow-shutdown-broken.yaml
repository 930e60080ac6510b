name: kafka-14296-progress-slow-shutdown-broken
title: "KAFKA-14296: writes hang on the old leader for as long as its shutdown takes"
about: >-
  A broker in controlled shutdown does not know that leadership has moved. It accepts an acks=all write and waits for
  followers that now fetch from the new leader. In this spec, the broker process never exits, so the property
  shutdown-completes is violated on purpose. What operators see: Produce requests hang on a broker that is slow to shut
  down.
model: kafka
generation: kip-497
set: {replicas: 2, min_insync_replicas: 1, records: 1, track_acks: with-hw, controlled_shutdowns: 1, session_expirations: 0,
      session_recoveries: 0, lag_timeouts: 0, max_leader_epoch: 1, fetch_response_hw: after, hw_waits_for_caught_up: off,
      shrink_bumps_leader_epoch: off, ignore_metadata_during_shutdown: on}
without: [Stop]
fairness: all
check: [produce-answered, shutdown-completes]
expect:
  produce-answered: {violated: 4}
  shutdown-completes: {violated: 3}
limits: {states: 50000000}
refs: [R37, KAFKA-13858, KAFKA-14296]
