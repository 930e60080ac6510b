name: kafka-1382-search-broken
title: "KAFKA-1382: a lost ZooKeeper response leaves the leader with a stale zkVersion"
about: >-
  This spec searches for the shortest sequence of steps that triggers the bug. The spec kafka-1382-broken describes
  the bug and replays one example.
model: kafka
generation: "0.10.2"
set: {replicas: 3, min_insync_replicas: 1, records: 2, fences: 0, unfences: 0, lag_timeouts: 2, max_leader_epoch: 1,
      reply_hw: after, hw_waits_for_caught_up: off, isr_news_lost: on, cas_retry_sees_own_write: on, lost_answers: 1}
check: [stale-leader-has-news]
expect:
  stale-leader-has-news: {violated: 2}
limits: {states: 50000000}
refs: [KAFKA-1382]
