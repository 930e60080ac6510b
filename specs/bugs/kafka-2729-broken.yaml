# No record is lost. This spec searches for the state in which the leader is stuck.
name: kafka-2729-broken
title: "KAFKA-2729: a leader with a stale zkVersion can never change the ISR again"
about: >-
  A broker briefly loses its ZooKeeper session. The controller updates the partition state in ZooKeeper, but the
  leader is never notified. The leader's cached version number for that state (zkVersion) is now out of date, so
  ZooKeeper rejects all of the leader's later ISR updates. The leader therefore cannot remove a failed follower from
  the ISR, and the high watermark stops advancing. What operators see: the leader repeatedly logs "Cached zkVersion
  ... not equal to that in zookeeper, skip updating ISR". UnderReplicatedPartitions stays above zero until the broker
  restarts.
model: kafka
generation: hw-truncation
set: {replicas: 2, min_insync_replicas: 1, records: 1, session_expirations: 1, session_recoveries: 1, lag_timeouts: 1,
      max_leader_epoch: 1, fetch_response_hw: after, hw_waits_for_caught_up: off, leader_misses_isr_updates: on}
check: [stale-leader-has-news, committed-on-leader]
expect:
  stale-leader-has-news: {violated: 2}
  committed-on-leader: holds
limits: {states: 50000000}
refs: [R09, KAFKA-2729, KIP-497]
