name: last-leader-returns
title: When the last ISR member crashes, the partition is offline until that broker restarts
about: >-
  Both followers leave the ISR. With min.insync.replicas=1, the leader commits five more records alone and then crashes.
  No other replica is eligible to lead. A process crash keeps unflushed records, so the leader restarts with all 15
  records and the followers catch up.
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 1}
clock: {lag: 10s, session: 9s}
check: [committed-never-lost, acked-all-never-lost]
refs: [A55, C12, B25]
steps:
  - produce: {values: ok, count: 10}
  - advance: 1s
    expect: {hw: {b1: 10}}
  - freeze: [b2, b3]
  - await: {known_isr: b1, within: 15s}
    expect: {elr: none, isr: b1}
  - produce: {values: lost, count: 5, acks: 1}
    expect: {hw: {b1: 15}, committed: "ok-1..ok-10, lost-1..lost-5"}
  - kill: b1
  - await: {leader: nobody, within: 9s}
    expect: {isr: none, elr: b1, last_known: b1, elapsed: 9s}
  - thaw: [b2, b3]
  - advance: 20s
    expect: {leader: nobody, isr: none, elr: b1, role: {b2: follower, b3: follower}, follows: {b2: nobody}}
    note: The partition is offline, but no record is lost.
  - restart: b1
    expect: {leader: b1, isr: b1, elr: none, last_known: none}
  - advance: 1s
    expect:
      log: {b1: "ok-1..ok-10, lost-1..lost-5", b2: "ok-1..ok-10, lost-1..lost-5"}
      isr: "1,2,3"
      sees: ok-1..ok-10, lost-1..lost-5
