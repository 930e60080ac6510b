name: registration-waits-for-session-expiry
title: "KIP-966: a restarted broker can fetch immediately, but cannot register until its old session expires"
about: >-
  Broker b3 loses its log in a power failure and restarts immediately. The controller rejects its registration
  while the old session is active, so b3 stays in the ISR with an empty log. Meanwhile b3 fetches without a
  broker epoch. When the session expires, b3 leaves the ISR. It then registers, is removed from the eligible
  leader replicas (ELR) for its unclean shutdown, and is unfenced.
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 2, restart: in-steps}
check: [committed-never-lost, fenced-not-in-isr]
refs: [KIP-966, KAFKA-18106]
steps:
  - produce: {to: b1, values: m, count: 2}
  - settle:
    expect: {committed: "m-1, m-2", isr: "1,2,3"}
  - power-failure: b3
  - start: b3
    expect: {role: {b3: idle}, leo: {b3: 0}, isr: "1,2,3"}
  - register: b3
    expect: {refused: its old session has not expired, incarnation: {b3: 0}}
  - learn: b3
  - fetch: b3
    note: The leader records b3's fetch offset, and the high watermark waits for b3.
    expect: {known_leo: {b3: 0}, isr: "1,2,3"}
  - respond: b3
    expect: {leo: {b3: 2}}
  - fence: b3
    expect: {isr: "1,2", fenced: b3}
  - register: b3
    expect: {incarnation: {b3: 1}, fenced: b3}
  - unfence: b3
    expect: {fenced: none}
  - settle:
    expect: {isr: "1,2,3", leo: {b3: 2}}
