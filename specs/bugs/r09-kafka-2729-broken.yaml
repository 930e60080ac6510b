# Safety holds; what is checked here is the state in which the leader is stuck.
name: r09-kafka-2729-broken
title: R09. A leader on a stale version of the partition's state can never change the ISR again
about: >-
  After a session hiccup the controller writes the partition's state, and the leader never hears of it. From
  then on each of its own writes is refused because the version is not the one it knows, and it refreshes
  nothing: the high watermark stays behind a follower that is gone. In a cluster: "Cached zkVersion ... not
  equal to that in zookeeper, skip updating ISR" over and over, UnderReplicatedPartitions stays up until the
  broker is restarted.
model: kafka
generation: hw-truncation
set: {replicas: 2, min_insync_replicas: 1, records: 1, fences: 1, unfences: 1, lag_timeouts: 1,
      max_leader_epoch: 1, reply_hw: after, hw_waits_for_caught_up: off, isr_news_lost: on}
check: [stale-leader-has-news, committed-on-leader]
expect:
  stale-leader-has-news: {violated: 2}
  committed-on-leader: holds
limits: {states: 50000000}
refs: [R09, KAFKA-2729, KIP-497]
