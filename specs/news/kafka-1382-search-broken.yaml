name: kafka-1382-search-broken
title: A lost answer of ZooKeeper leaves a leader behind its own write
about: The search that finds kafka-1382-broken, or a shorter one.
model: kafka
generation: "0.10.2"
set: {replicas: 3, min_insync_replicas: 1, records: 2, fences: 0, unfences: 0, lag_timeouts: 2, max_leader_epoch: 1,
      reply_hw: after, hw_waits_for_caught_up: off, isr_news_lost: on, cas_retry_sees_own_write: on, lost_answers: 1}
check: [stale-leader-has-news]
expect:
  stale-leader-has-news: {violated: 2}
limits: {states: 50000000}
refs: [KAFKA-1382]
