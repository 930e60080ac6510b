# lag_timeouts: 15 does not count them, as in the prototype.
# idle_stuck_stays: on, because the prototype shrinks only whom it knows to differ.
name: v01-hw-truncation-min-isr-2
title: V1. A committed record is lost when a restarted follower cuts its log at a stale high watermark (min ISR 2)
model: kafka
generation: hw-truncation
set: {replicas: 2, min_insync_replicas: 2, records: 1, kills: 1, fences: 2, unfences: 2,
      lag_timeouts: 15, max_leader_epoch: 2, reply_hw: after, hw_waits_for_caught_up: off,
      shrink_bumps_leader_epoch: off, idle_stuck_stays: on,
      restart_before_fence: on}
without: [Elect]
check: [committed-on-leader]
expect:
  committed-on-leader: {violated: 10}
symmetry: off
limits: {states: 50000000}
refs: [KIP-101, KAFKA-1211]
