# The counterexample is as long as that of empty-replica-joins-isr.
name: kafka-14139-broken
title: "KAFKA-14139: data loss when a follower loses its disk while joining the ISR"
about: >-
  The leader sends AlterPartition to add a caught-up follower to the ISR. While the request is in flight, the
  follower loses its disk and registers again. The controller adds the empty replica to the ISR, and later
  elects it. What operators see: a broker restarts with an empty log directory and joins an ISR seconds later, before it
  can have copied any data.
model: kafka
generation: kip-497
set: {replicas: 2, min_insync_replicas: 1, records: 1, power_failures: 1, session_expirations: 3, session_recoveries: 3,
      lag_timeouts: 1, max_leader_epoch: 1, fetch_response_hw: after, hw_waits_for_caught_up: off,
      shrink_bumps_leader_epoch: off, ignore_hw_on_divergence: on, reapply_same_partition_epoch: off}
without: [Elect, "LossyCrash b1"]
check: [committed-on-leader]
expect:
  committed-on-leader: {violated: 12}
limits: {states: 50000000}
refs: [R19, KAFKA-14139, KIP-903]
