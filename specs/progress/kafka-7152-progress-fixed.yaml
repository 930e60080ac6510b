name: kafka-7152-progress-fixed
title: "KAFKA-7152: the ISR eventually stops changing on an idle partition"
about: >-
  With the fix, a follower at the leader's log end offset stays in sync, however rarely it fetches. A follower
  that lacks a record can leave the ISR, but stays once it has rejoined. What operators see: the ISR of an idle
  partition shrinks only when a broker is down.
model: kafka
generation: kip-279
set: {replicas: 2, min_insync_replicas: 1, records: 1, session_expirations: 0, session_recoveries: 0, lag_timeouts: 15,
      max_leader_epoch: 0, counter_normalization: renumbered, fetch_response_hw: after, hw_waits_for_caught_up: off,
      idle_follower_stays_in_isr: on}
fairness: all
check: [isr-settles]
expect:
  isr-settles: holds
limits: {states: 50000000}
refs: [R11, KAFKA-7152]
