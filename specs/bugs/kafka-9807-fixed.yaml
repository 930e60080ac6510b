name: kafka-9807-fixed
title: "KAFKA-9807: consumers see only committed records if the broker decides in advance where a read ends"
about: >-
  With the fix, the broker decides at the start of a read where the read will end, and ignores records appended later.
  What operators see: no sign of this in logs or metrics.
model: kafka
generation: kip-966
set: {replicas: 2, min_insync_replicas: 1, records: 2, reads: 2, session_expirations: 1, session_recoveries: 1, lag_timeouts: 0,
      max_leader_epoch: 2, planned_elections: 1, fetch_response_hw: after, hw_waits_for_caught_up: off,
      shrink_bumps_leader_epoch: off, consumer_read_atomic: on}
check: [no-uncommitted-exposure, consumer-repeatable]
expect:
  no-uncommitted-exposure: holds
  consumer-repeatable: holds
limits: {states: 50000000}
refs: [R39, KAFKA-9807, KAFKA-9835, KAFKA-9838]
