name: five-brokers
title: With five replicas, too, a restarted follower cuts off what was acknowledged, and is elected
about: Twenty-five steps of five brokers, for the pages.
model: kafka
generation: hw-truncation
set: {replicas: 5, min_insync_replicas: 2, restart_before_fence: on}
check: [committed-on-leader]
expect: {committed-on-leader: {violated: 26}}
refs: [KIP-101]
steps:
  - produce: {values: order-1}
  - replicate: {follower: [b2, b3, b4, b5]}
  - fetch: [b2, b3, b4, b5]
    expect: {hw: {b1: 1}, acked: order-1}
  - respond: [b3, b4, b5]
  - kill: b5
  - fence: b5
  - kill: b2
  - restart: b2
  - learn: b2
  - produce: {values: order-2}
  - kill: b1
  - fence: b1
  - learn: b2
