name: acks-all-not-acknowledged
title: With acks=all, records that only a crashed leader had are never acknowledged
about: This script repeats the failure in acks-one-lost-acks-all-kept, but every producer uses acks=all.
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 1}
clock: {lag: 10s, session: 9s}
check: [committed-never-lost, acked-all-never-lost]
refs: [A57]
steps:
  - produce: {values: ok, count: 10}
  - advance: 1s
    expect: {acked: ok-1..ok-10}
  - freeze: [b2, b3]
  - advance: 1s
  - produce: {values: lost, count: 5, acks: all}
    expect: {offsets: "10..14", acked: ok-1..ok-10, waiting: lost-1..lost-5}
  - kill: b1
  - thaw: [b2, b3]
  - await: {role: {b2: leader}, within: 9s}
  - produce: {to: b2, values: new, count: 3}
    expect: {offsets: "10..12"}
  - advance: 1s
  - restart: b1
  - advance: 1s
    expect: {log: {b1: "ok-1..ok-10, new-1..new-3"}, acked: "ok-1..ok-10, new-1..new-3", isr: "1,2,3"}
