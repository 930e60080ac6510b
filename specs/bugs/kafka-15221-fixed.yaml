name: kafka-15221-fixed
title: "KAFKA-15221: ISR expansion is safe if the leader takes a follower's offset and broker epoch from the same fetch"
about: >-
  With the fix, the leader reads the follower's offset and broker epoch under one lock, so both come from the same
  fetch. The leader also rejects a fetch if its broker epoch differs from the one in the cluster metadata. What
  operators see: no sign of this in logs or metrics.
model: kafka
generation: kip-903
set: {replicas: 2, min_insync_replicas: 1, records: 1, power_failures: 1, session_expirations: 3, session_recoveries: 1,
      lag_timeouts: 1, max_leader_epoch: 1, fetch_response_hw: after, hw_waits_for_caught_up: off, track_restarts: on,
      two_step_isr_expansion: off, reapply_same_partition_epoch: off}
without: ["LossyCrash b1"]
check: [committed-on-leader, unclean-restart-excluded]
expect:
  committed-on-leader: holds
  unclean-restart-excluded: holds
limits: {states: 50000000}
refs: [R20, KAFKA-15221]
