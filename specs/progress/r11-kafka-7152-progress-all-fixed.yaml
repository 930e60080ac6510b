name: r11-kafka-7152-progress-all-fixed
title: R11. A follower that has everything stays, and the ISR settles
about: >-
  The remedy: who is at the leader's end is in sync however long it is silent. A follower that lacks the one
  record may still leave, but comes back with it and then stays. In a cluster: no shrinks without traffic,
  unless a broker is gone.
model: kafka
generation: kip-279
set: {replicas: 2, min_insync_replicas: 1, records: 1, fences: 0, unfences: 0, lag_timeouts: 15,
      max_leader_epoch: 0, numbers: renumbered, reply_hw: after, hw_waits_for_caught_up: off,
      idle_stuck_stays: on}
fairness: all
check: [isr-settles]
expect:
  isr-settles: holds
limits: {states: 50000000}
refs: [R11, KAFKA-7152]
