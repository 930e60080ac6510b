name: kafka-7104-fixed
title: "KAFKA-7104: with the fix, the leader reads the records and the log start offset together"
about: >-
  This spec runs the same scenario as kafka-7104-broken with the fix from Kafka 1.0.2, 1.1.1 and 2.0. With the fix,
  the response carries the log start offset from before the deletion, so b2's fetcher thread survives. b2 next
  requests a record that the leader has deleted. b2 therefore discards its log and resumes at the leader's log start
  offset.
model: kafka
generation: "1.1"
set: {replicas: 2, min_insync_replicas: 1, fetch_records: 1, fetch_response_log_start: with-records}
check: [fetcher-alive, log-start-within-log]
expect:
  fetcher-alive: holds
  log-start-within-log: holds
refs: [KAFKA-7104]
steps:
  - fence: b2
  - learn: b1
  - lag-out: b2
  - produce: {to: b1, values: [a, b]}
    expect: {committed: "a, b"}
  - unfence: b2
  - fetch: b2
    expect: {in_flight: {b2: a}, answered_start: {b2: 0}}
  - delete-records: {leader: b1, to: 2}
    expect: {in_flight: {b2: a}, answered_start: {b2: 0}}
  - respond: b2
    expect: {log: {b2: a}, hw: {b2: 1}, fetcher: {b2: running}}
  - settle:
    expect: {log_start: {b1: 2, b2: 2}, leo: {b2: 2}, isr: "b1, b2"}
