name: delayed-fetch-expires
title: A paused follower misses the leader's last record if its waiting Fetch request has already expired
about: >-
  This script repeats delayed-fetch-reaches-paused-follower, but the leader appends the acks=1 record one second after the
  followers pause. The record is lost when the leader crashes.
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 1}
clock: {lag: 10s, session: 9s}
check: [committed-never-lost]
refs: [A56]
steps:
  - produce: {values: ok, count: 10}
  - advance: 1s
  - freeze: [b2, b3]
  - advance: 1s
  - produce: {values: lost, count: 1, acks: 1}
  - fetch: {follower: b2, parked: yes}
    expect: {refused: no longer parked}
  - kill: b1
  - thaw: [b2, b3]
  - await: {role: {b2: leader}, within: 9s}
  - advance: 1s
    expect: {leo: {b2: 10, b3: 10}, sees: ok-1..ok-10}
