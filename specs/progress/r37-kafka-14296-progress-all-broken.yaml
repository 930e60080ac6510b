name: r37-kafka-14296-progress-all-broken
title: R37. When the stopping broker's process ends, nobody waits for it any more
about: >-
  Under the fairness that ends every process that was let go both claims hold with and without the remedy;
  r37-kafka-14296-progress-lingers-broken asks what happens before that. In a cluster: the producers'
  connections close with the process.
model: kafka
generation: kip-497
set: {replicas: 2, min_insync_replicas: 1, records: 1, track_acks: with-hw, clean_stops: 1, fences: 0,
      unfences: 0, lag_timeouts: 0, max_leader_epoch: 1, reply_hw: after, hw_waits_for_caught_up: off,
      shrink_bumps_leader_epoch: off, deaf_while_stopping: on}
fairness: all
check: [produce-answered, shutdown-completes]
expect:
  produce-answered: holds
  shutdown-completes: holds
limits: {states: 50000000}
refs: [R37, KAFKA-13858, KAFKA-14296]
