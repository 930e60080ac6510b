name: fetch-response-carries-previous-hw
title: A follower learns the high watermark one fetch later if the Fetch response carries the previous value
about: >-
  Unlike in the spec commit-takes-two-fetches, the leader builds the Fetch response before it records the follower's new fetch
  offset.
model: kafka
generation: kip-966
set: {replicas: 2, min_insync_replicas: 2}
check: [committed-never-lost, hw-within-isr]
refs: [B06, A20, KAFKA-7104]
steps:
  - produce: {values: r, count: 2}
  - replicate: b2
    expect: {leo: {b2: 2}, hw: {b1: 0, b2: 0}}
  - fetch: {follower: b2, early: yes}
    expect: {hw: {b1: 2}, answered_hw: {b2: 0}}
  - respond: b2
    expect: {hw: {b2: 0}}
  - replicate: b2
    expect: {hw: {b2: 2}}
