name: r20-kafka-15221-broken
title: R20. The newcomer is tested in one incarnation and named in the next
about: >-
  The leader tests the follower's offset, and builds the request a moment later from what it knows by then. In
  between the follower has restarted without its log and has fetched once: the old offset passes the test, the
  new incarnation goes into the request, and the controller has nothing to object. In a cluster: as R19, on
  releases that have KIP-903.
model: kafka
generation: kip-903
set: {replicas: 2, min_insync_replicas: 1, records: 1, lossy_crashes: 1, fences: 3, unfences: 1,
      lag_timeouts: 1, max_leader_epoch: 1, reply_hw: after, hw_waits_for_caught_up: off, track_restarts: on,
      split_expand: on, equal_epoch_news: off}
without: ["LossyCrash b1"]
check: [committed-on-leader, unclean-restart-excluded]
expect:
  committed-on-leader: {violated: 17}
  unclean-restart-excluded: {violated: 15}
limits: {states: 50000000}
refs: [R20, KAFKA-15221]
