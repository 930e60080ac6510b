name: r37-kafka-14296-progress-lingers-broken
title: R37. A stopping leader that hears nothing keeps producers waiting as long as its process lives
about: >-
  Leadership has moved and the stopping broker does not know: it takes a record with acks=all and waits for
  followers that fetch from somebody else. Stop is left out, so that the process does not end.
  shutdown-completes says no more than that it does not, on both sides. In a cluster: produce requests that
  hang on a broker whose shutdown takes long.
model: kafka
generation: kip-497
set: {replicas: 2, min_insync_replicas: 1, records: 1, track_acks: with-hw, clean_stops: 1, fences: 0,
      unfences: 0, lag_timeouts: 0, max_leader_epoch: 1, reply_hw: after, hw_waits_for_caught_up: off,
      shrink_bumps_leader_epoch: off, deaf_while_stopping: on}
without: [Stop]
fairness: all
check: [produce-answered, shutdown-completes]
expect:
  produce-answered: {violated: 4}
  shutdown-completes: {violated: 3}
limits: {states: 50000000}
refs: [R37, KAFKA-13858, KAFKA-14296]
