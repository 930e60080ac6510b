name: follower-learns-hw-one-fetch-late
title: A follower learns the new high watermark only from a later Fetch response
doc: >-
  Under load, a follower's high watermark is one round trip behind the leader's. On an idle partition, a Fetch request
  can wait at the leader for up to 500 ms.
about: >-
  The first fetch copies the record. The second fetch advances the leader's high watermark, and the response carries the
  new value to the follower.
model: kafka
generation: kip-966
set: {replicas: 2, min_insync_replicas: 2}
clock: {lag: 30s, session: 9s}
check: [committed-never-lost]
refs: [A10, A11, A20, B05, C03, C04, D01]
steps:
  - respond: b2
    expect: {refused: is in flight to b2}
    note: The leader sends data only in response to a Fetch request.
  - hold: b2
  - produce: {values: r, count: 1}
  - advance: 20s
    expect: {hw: {b1: 0}, known_leo: {b2: unknown}, isr: "1,2"}
    note: The high watermark does not advance without a fetch, however much time passes.
  - fetch: b2
    expect: {in_flight: {b2: r}, hw: {b1: 0}}
  - fetch: b2
    expect: {refused: its last request is still in flight}
  - respond: b2
    expect: {leo: {b2: 1}, hw: {b1: 0, b2: 0}}
  - fetch: b2
    expect: {hw: {b1: 1, b2: 0}, answered_hw: {b2: 1}, acked: r}
  - respond: b2
    expect: {hw: {b2: 1}}
