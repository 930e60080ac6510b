name: kafka-5758-broken
title: "KAFKA-5758: one reassigned partition makes a follower's whole Fetch request fail"
about: >-
  Follower b2 fetches several partitions from one leader. A reassignment moves one partition off b2, but b2 keeps
  including that partition in its Fetch requests. The leader fails the entire request each time, so b2's other
  partitions stop replicating too. What operators see (up to 0.11): the leader logs "Leader ... failed to record
  follower ... position ... since the replica is not recognized to be one of the assigned replicas". The ISRs of
  unrelated partitions shrink during a reassignment.
model: kafka
generation: "0.11"
set: {replicas: 2, min_insync_replicas: 1}
check: [fetcher-alive]
expect:
  fetcher-alive: violated
refs: [KAFKA-5758]
steps:
  - produce: {to: b1, values: a}
  - replicate: {follower: b2, rounds: 2}
    expect: {committed: a}
  - other-leaves: b2
    expect: {fetcher: {b2: starved}}
  - produce: {to: b1, values: b}
  - fetch: b2
    expect: {refused: the whole Fetch request fails}
  - shrink: b2
    expect: {isr: b1, log: {b2: a}}
  - other-stopped: {follower: b2, leader: b1}
    expect: {fetcher: {b2: running}}
  - replicate: {follower: b2, rounds: 2}
    expect: {isr: "b1, b2", log: {b2: "a, b"}}
