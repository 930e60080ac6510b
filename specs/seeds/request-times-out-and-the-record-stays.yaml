name: request-times-out-and-the-record-stays
title: A Produce request times out, but its record stays in the log and is committed later
about: >-
  The request times out after 30 seconds. replica.lag.time.max.ms is 60 seconds in this script, so the stalled follower
  is still in the ISR.
model: kafka
generation: kip-966
set: {replicas: 2, min_insync_replicas: 2}
clock: {lag: 60s, session: 120s, request: 30s}
check: [committed-never-lost]
refs: [A41]
steps:
  - hold: b2
  - produce: {values: slow, acks: all}
  - advance: 29s
    expect: {waiting: slow, error: none}
  - advance: 2s
    expect: {error: REQUEST_TIMED_OUT, waiting: none, acked: none, log: {b1: slow}}
  - release: b2
  - advance: 1s
    expect: {committed: slow, acked: none, sees: slow}
