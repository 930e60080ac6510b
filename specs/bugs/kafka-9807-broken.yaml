name: kafka-9807-broken
title: "KAFKA-9807: a consumer reads an uncommitted record when a fetch races with an append"
about: >-
  A consumer fetches while every record in the log is committed, so the broker decides to read to the end of the
  segment file. A producer appends a record during the read. The consumer receives that record although it is not
  committed. A leader change can then remove that record. What operators see: after a leader change, consumed offsets
  are beyond the end of the log.
model: kafka
generation: kip-966
set: {replicas: 2, min_insync_replicas: 1, records: 2, reads: 2, session_expirations: 1, session_recoveries: 1, lag_timeouts: 0,
      max_leader_epoch: 2, planned_elections: 1, fetch_response_hw: after, hw_waits_for_caught_up: off,
      shrink_bumps_leader_epoch: off, consumer_read_atomic: off}
check: [no-uncommitted-exposure, consumer-repeatable]
expect:
  no-uncommitted-exposure: {violated: 8}
  consumer-repeatable: {violated: 10}
limits: {states: 50000000}
refs: [R39, KAFKA-9807, KAFKA-9835, KAFKA-9838]
