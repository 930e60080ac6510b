name: kafka-6604-search-broken
title: "KAFKA-6604: the checkpointed high watermark can decrease after a restart"
about: >-
  This spec searches for the shortest sequence of steps that triggers the bug. The spec kafka-6604-broken describes
  the bug and replays one example.
model: kafka
generation: "2.1"
set: {replicas: 2, min_insync_replicas: 1, records: 1, process_crashes: 1, checkpoints: 1, early_checkpoints: 1, session_expirations: 0, session_recoveries: 0,
      lag_timeouts: 0, max_leader_epoch: 0, fetch_response_hw: after, restart_before_fence: on}
check: none
never:
  the-checkpoint-falls: "any b: checkpoint(b) falls"
expect:
  the-checkpoint-falls: violated
limits: {states: 50000000}
refs: [KAFKA-6604, KAFKA-851]
