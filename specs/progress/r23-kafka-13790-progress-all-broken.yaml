name: r23-kafka-13790-progress-all-broken
title: R23. With a log that ends a follower reaches an epoch start that moves, and joins
about: >-
  Both claims hold with and without the remedy. The start of the epoch moves to the leader's end with each
  piece of news; a follower that chases it loses only if records are written for ever, and a run of the model
  has so many and no more. epoch-start-fixed sees the move (r23-kafka-13790-broken). In a cluster: under
  steady load the follower is at the high watermark and stays out of the ISR.
model: kafka
generation: kip-497
set: {replicas: 2, min_insync_replicas: 1, records: 1, fences: 1, unfences: 1, lag_timeouts: 15,
      max_leader_epoch: 2, reply_hw: after, hw_waits_for_caught_up: off, shrink_bumps_leader_epoch: off,
      equal_epoch_news: off, same_epoch_keeps_state: off}
fairness: all
check: [joins-isr, pending-resolves]
expect:
  joins-isr: holds
  pending-resolves: holds
limits: {states: 50000000}
refs: [R23, KAFKA-13790]
