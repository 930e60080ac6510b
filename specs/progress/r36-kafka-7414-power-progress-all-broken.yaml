name: r36-kafka-7414-power-progress-all-broken
title: R36. After the leader's power failure the follower that has everything stops itself after every start
about: >-
  The leader has lost its record and leads with a shorter log. The follower starts, keeps its log because the
  leader knows no end of its epoch, fetches beyond the leader's end, and ends its process; and so after every
  start. It is up again and again, so that only "from some moment on it is up" tells. follower-catches-up holds
  of one record alone, and tells nothing: with a second (records=2) the leader writes another record where it
  lost one, in the same epoch, and the follower has its own for ever, stopping itself or not. In a cluster: "log
  truncation is not allowed" in the last lines of a broker that its supervisor starts again and again.
model: kafka
generation: kip-101
set: {replicas: 2, min_insync_replicas: 1, records: 1, lossy_crashes: 1, fences: 1, unfences: 1, lag_timeouts:
      0, max_leader_epoch: 3, restart_before_fence: on, out_of_range: halt}
fairness: all
check: [broker-recovers, follower-catches-up]
expect:
  broker-recovers: {violated: 13}
  follower-catches-up: holds
limits: {states: 50000000}
refs: [R36, KAFKA-7414, KAFKA-3410]
