name: kafka-5634-broken
title: "KAFKA-5634: retention deletes uncommitted records, which kills the follower's fetcher thread"
about: >-
  Retention advances leader b1's log start offset to 2 while its high watermark is still 0. b1 sends the log start
  offset and the high watermark to follower b2 in the next Fetch response. b2 cannot move its log start offset past its
  high watermark, so its fetcher thread dies. In Kafka 0.10.2 and earlier, retention can also delete uncommitted
  records. The fetcher thread survives in those releases, because their Fetch responses do not carry the log start
  offset. What operators see (0.11.0.0): ReplicaFetcherThread logs "Cannot increment the log start offset ... since it is
  larger than the high watermark" once, and partitions become under-replicated.
model: kafka
generation: "0.11"
set: {replicas: 2, min_insync_replicas: 1}
check: [log-start-within-hw, hw-not-below-log-start, fetcher-alive]
expect:
  log-start-within-hw: violated
  hw-not-below-log-start: violated
  fetcher-alive: violated
refs: [KAFKA-5634]
steps:
  - produce: {to: b1, values: [a, b, c]}
  - fetch: b2
  - respond: b2
    expect: {leo: {b1: 3, b2: 3}, hw: {b1: 0}}
  - retain: {broker: b1, to: 2}
    expect: {log_start: {b1: 2}, hw: {b1: 0}, log: {b1: c}}
  - fetch: {follower: b2, early: yes}
    note: The response carries the high watermark from before this fetch, as in real brokers.
    expect: {answered_hw: {b2: 0}, answered_start: {b2: 2}, hw: {b1: 3}}
  - respond: b2
    expect: {fetcher: {b2: dead}, log_start: {b2: 0}}
  - produce: {to: b1, values: d}
  - settle:
    expect: {leo: {b1: 4, b2: 3}, hw: {b1: 3}}
