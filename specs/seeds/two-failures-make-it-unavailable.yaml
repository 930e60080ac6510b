name: two-failures-make-it-unavailable
title: With 3 replicas and min.insync.replicas=2, acks=all is rejected after two brokers fail
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 2}
check: [committed-never-lost]
refs: [C18, A43, C17]
steps:
  - produce: {values: a}
  - settle
  - kill: b3
  - fence: b3
  - settle
  - produce: {values: b}
    expect: {error: none}
  - settle:
    expect: {acked: "a, b", elr: none}
  - kill: b2
  - fence: b2
    expect: {isr: b1, elr: b2}
  - settle
  - produce: {values: c}
    expect: {error: NOT_ENOUGH_REPLICAS, acked: "a, b"}
