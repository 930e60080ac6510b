name: hw-ignores-follower-that-has-not-fetched
title: "KIP-903: the high watermark does not wait for a follower that is outside the ISR and has not fetched yet"
about: >-
  A follower may join the ISR only if its last fetch carried its current broker epoch. A follower that has not
  fetched from this leader is therefore ineligible. The high watermark does not wait for ineligible followers.
model: kafka
generation: kip-903
set: {replicas: 3, min_insync_replicas: 1}
check: [committed-never-lost, hw-within-maximal-isr]
refs: [KIP-903, KAFKA-15021]
steps:
  - hold: b2
  - fence: b2
  - unfence: b2
  - produce: {values: m, count: 2}
  - settle:
    note: b2 has just left the ISR, and counts as caught up until replica.lag.time.max.ms passes.
    expect: {known_isr: "1,3", known_leo: {b2: unknown}, caught_up: {b2: yes}, hw: {b1: 2}}
  - fetch: b2
    expect: {known_leo: {b2: 0}, hw: {b1: 2}}
  - respond: b2
  - produce: {values: n}
  - settle:
    note: b2 has now fetched, so the high watermark waits for it to catch up.
    expect: {hw: {b1: 2}}
  - release: b2
  - settle:
    expect: {known_isr: "1,2,3", hw: {b1: 3}}
