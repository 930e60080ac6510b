name: delayed-fetch-reaches-paused-follower
title: A waiting Fetch request delivers a record to a paused follower before the leader crashes
about: >-
  Follower b2 is paused while its Fetch request waits at the leader. The leader appends a record within the 500 ms wait,
  sends the record to b2, and crashes. b2 resumes, appends the record and becomes leader. A leader records the fetch
  offset only when the request arrives, not again when it responds.
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 1}
clock: {lag: 10s, session: 9s}
check: [committed-never-lost]
refs: [A56, A17]
steps:
  - produce: {values: ok, count: 10}
  - advance: 1s
    expect: {known_leo: {b2: 10}}
  - freeze: [b2, b3]
  - produce: {values: lost, count: 1, acks: 1}
  - fetch: {follower: b2, parked: yes}
    expect: {in_flight: {b2: lost}, known_leo: {b2: 10}, hw: {b1: 10}}
  - kill: b1
  - thaw: [b2, b3]
  - respond: b2
    expect: {leo: {b2: 11}}
  - await: {role: {b2: leader}, within: 9s}
  - advance: 1s
    expect: {leo: {b2: 11, b3: 11}, sees: "ok-1..ok-10, lost"}
