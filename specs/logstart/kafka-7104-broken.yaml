name: kafka-7104-broken
title: "KAFKA-7104: DeleteRecords during a fetch kills the follower's fetcher thread"
about: >-
  The leader has two records, and reads the first one to answer a fetch from follower b2. A client deletes both
  records before the leader sends the response. The response still carries only the first record, so b2's log end
  offset and high watermark cannot exceed 1. In Kafka 1.0.1 and 1.1.0, the response also carries the leader's new log
  start offset, 2, which b2 tries to adopt. b2 cannot move its log start offset past its high watermark, so its
  fetcher thread dies. What operators see: ReplicaFetcherThread logs "Cannot increment the log start offset to 2 ... since
  it is larger than the high watermark 1". The error recurs whenever a broker restarts while records are being
  deleted.
model: kafka
generation: "1.1"
set: {replicas: 2, min_insync_replicas: 1, fetch_records: 1}
check: [fetcher-alive, log-start-within-log]
expect:
  fetcher-alive: violated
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
    expect: {in_flight: {b2: a}, answered_start: {b2: 2}}
  - respond: b2
    expect: {log: {b2: a}, hw: {b2: 1}, log_start: {b2: 0}, fetcher: {b2: dead}}
