name: kafka-1382-fixed
title: "KAFKA-1382: a leader recognizes its own ZooKeeper write on retry (scripted example)"
about: >-
  Since 0.8.2, a leader whose write is rejected reads the partition state from ZooKeeper. If ZooKeeper already holds
  the intended ISR change, the leader treats the write as successful and updates its cached zkVersion. With the fix, a lost response has no effect, so the fixed model simply never loses a ZooKeeper response. This fix does not help if the
  controller has changed the partition state in the meantime (KAFKA-2729).
model: kafka
generation: "0.10.2"
set: {replicas: 2, min_insync_replicas: 1, leader_misses_isr_updates: on}
check: [stale-leader-has-news]
expect:
  stale-leader-has-news: holds
refs: [KAFKA-1382, KAFKA-2729]
steps:
  - produce: {to: b1, values: a}
  - replicate: {follower: b2, rounds: 2}
    expect: {hw: {b1: 1}}
  - kill: b2
  - produce: {to: b1, values: b}
  - shrink: b2
    expect: {isr: b1, known_isr: {b1: b1}, hw: {b1: 2}, committed: "a, b"}
