name: kafka-6604-search-fixed
title: "KAFKA-6604: with the proposed fix, the checkpointed high watermark never decreases"
about: >-
  This spec repeats kafka-6604-search-broken, but the broker preserves checkpoint entries for partitions that it has not
  learned of yet.
model: kafka
generation: "2.1"
set: {replicas: 2, min_insync_replicas: 1, records: 1, process_crashes: 1, checkpoints: 1, early_checkpoints: 1, session_expirations: 0, session_recoveries: 0,
      lag_timeouts: 0, max_leader_epoch: 0, fetch_response_hw: after, restart_before_fence: on,
      checkpoint_drops_unhosted: off}
check: none
never:
  the-checkpoint-falls: "any b: checkpoint(b) falls"
expect:
  the-checkpoint-falls: holds
limits: {states: 50000000}
refs: [KAFKA-6604, KAFKA-851]
