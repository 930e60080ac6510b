name: kafka-1382-broken
title: "KAFKA-1382: a leader's zkVersion stays stale after a lost ZooKeeper response (scripted example)"
about: >-
  Leader b1 removes b2 from the ISR. ZooKeeper applies the write, but the connection drops before the response. The
  client library retries, and ZooKeeper rejects the retry because the version has changed. b1 never refreshes its
  cached version number (zkVersion), so all its later ISR updates fail. The high watermark keeps waiting for b2. What
  operators see (before 0.8.2): the leader repeatedly logs "Cached zkVersion not equal to that in zookeeper, skip
  updating ISR", although no other node changed the partition state.
model: kafka
generation: "0.10.2"
set: {replicas: 2, min_insync_replicas: 1, leader_misses_isr_updates: on, zk_retry_conflicts_with_own_write: on}
check: [stale-leader-has-news]
expect:
  stale-leader-has-news: {violated: 9}
refs: [KAFKA-1382, KAFKA-2729]
steps:
  - produce: {to: b1, values: a}
  - replicate: {follower: b2, rounds: 2}
    expect: {hw: {b1: 1}}
  - kill: b2
  - produce: {to: b1, values: b}
  - shrink-unheard: {leader: b1, followers: b2}
    expect: {isr: b1, known_isr: {b1: "b1, b2"}, partition_epoch: 1, known_partition_epoch: {b1: 0}, hw: {b1: 1}}
  - shrink: b2
    expect: {refused: not enabled}
  - settle:
    expect: {hw: {b1: 1}, leo: {b1: 2}, under_replicated: "yes"}
