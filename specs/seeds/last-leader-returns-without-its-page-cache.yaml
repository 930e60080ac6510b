name: last-leader-returns-without-its-page-cache
title: With min.insync.replicas=1, one power failure causes data loss despite acks=all
about: >-
  As in last-leader-returns, the ISR shrinks to the leader. The leader then loses its unflushed records in a power
  failure.
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 1}
clock: {lag: 10s, session: 9s}
check: [committed-never-lost, committed-somewhere]
expect:
  committed-never-lost: violated
  committed-somewhere: violated
refs: [A43, B25, B28, C19]
steps:
  - produce: {values: ok, count: 10}
  - advance: 1s
  - flush: [b1, b2, b3]
  - freeze: [b2, b3]
  - await: {known_isr: b1, within: 15s}
  - produce: {values: lost, count: 5, acks: all}
    expect: {acked: "ok-1..ok-10, lost-1..lost-5"}
    note: The leader is the only ISR member, but acks=all succeeds because min.insync.replicas is 1.
  - power-failure: b1
    expect: {log: {b1: ok-1..ok-10}}
  - await: {leader: nobody, within: 9s}
  - restart: b1
    expect: {leader: b1}
  - learn: b1
    expect: {sees: ok-1..ok-10, committed: "ok-1..ok-10, lost-1..lost-5"}
