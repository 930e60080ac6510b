name: r36-kafka-7414-power-progress-all-fixed
title: R36. After the leader's power failure the follower that has everything cuts its log and stays up
about: >-
  The remedy of 2.1: a longer log is cut. The record is lost, as with min ISR 1 it must be, and from some
  moment on both brokers are up. follower-catches-up holds of one record alone; with a second it is violated
  here as it is in the broken form. In a cluster: a truncation on the broker that lost nothing.
model: kafka
generation: kip-101
set: {replicas: 2, min_insync_replicas: 1, records: 1, lossy_crashes: 1, fences: 1, unfences: 1, lag_timeouts:
      0, max_leader_epoch: 3, restart_before_fence: on, out_of_range: truncate}
fairness: all
check: [broker-recovers, follower-catches-up]
expect:
  broker-recovers: holds
  follower-catches-up: holds
limits: {states: 50000000}
refs: [R36, KAFKA-7414, KAFKA-3410]
