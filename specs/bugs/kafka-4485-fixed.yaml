name: kafka-4485-fixed
title: "KAFKA-4485: a follower that keeps up with steady writes rejoins the ISR"
about: >-
  With the fix, a follower counts as caught up if it has every record that the leader had at the time of the
  follower's previous fetch. The leader also waits for a caught-up follower before advancing the high watermark, even
  if that follower is not yet in the ISR. The follower can therefore reach the high watermark, and it joins the ISR
  after two fetches. What operators see: the ISR expands while writes continue.
model: kafka
generation: hw-truncation
set: {replicas: 2, min_insync_replicas: 1, idle_follower_stays_in_isr: on, fetch_response_hw: after}
liveness: [joins-isr]
refs: [R10, KAFKA-4485]
steps:
  - shrink: b2
  - produce: {values: first}
    expect: {isr: b1, hw: {b1: 1}}
  - fetch: b2
  - produce: {values: w1}
  - respond: b2
  - fetch: b2
  - produce: {values: w2}
  - respond: b2
  - fetch: b2
  - produce: {values: w3}
  - respond: b2
  - fetch: b2
  - produce: {values: w4}
  - respond: b2
  - fetch: b2
  - produce: {values: w5}
  - respond: b2
  - fetch: b2
    expect: {isr: "1,2", leo: {b1: 6, b2: 5}, caught_up: {b2: yes}}
