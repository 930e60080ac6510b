name: r39-kafka-9807-broken
title: R39. A read looks at the high watermark first and at the log later
about: >-
  The high watermark was at the end of the log when the read began, so it was allowed to take the file to its
  end; meanwhile a record was appended, and the consumer gets it before it is committed. If leadership moves
  now, the consumer has read what does not exist. In a cluster: offsets consumed that are beyond the end of
  the log after a leader change.
model: kafka
generation: kip-966
set: {replicas: 2, min_insync_replicas: 1, records: 2, reads: 2, fences: 1, unfences: 1, lag_timeouts: 0,
      max_leader_epoch: 2, elections: 1, reply_hw: after, hw_waits_for_caught_up: off,
      shrink_bumps_leader_epoch: off, consumer_read_atomic: off}
check: [no-uncommitted-exposure, consumer-repeatable]
expect:
  no-uncommitted-exposure: {violated: 8}
  consumer-repeatable: {violated: 10}
limits: {states: 50000000}
refs: [R39, KAFKA-9807, KAFKA-9835, KAFKA-9838]
