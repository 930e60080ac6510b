name: kafka-15221-broken
title: "KAFKA-15221: data loss when a follower restarts with an empty log just as the leader adds it to the ISR"
about: >-
  The leader sees that a follower has caught up, and a moment later builds the AlterPartition request to add it to the
  ISR. In between, the follower restarts with an empty log and fetches once. The leader puts the broker epoch from
  that new fetch into the request. The controller sees an up-to-date broker epoch, so it does not notice the restart
  and adds the empty replica to the ISR. What operators see: a follower restarts with an empty log during an ISR
  expansion. The follower still joins the ISR, although the controller checks broker epochs (KIP-903).
model: kafka
generation: kip-903
set: {replicas: 2, min_insync_replicas: 1, records: 1, power_failures: 1, session_expirations: 3, session_recoveries: 1,
      lag_timeouts: 1, max_leader_epoch: 1, fetch_response_hw: after, hw_waits_for_caught_up: off, track_restarts: on,
      two_step_isr_expansion: on, reapply_same_partition_epoch: off}
without: ["LossyCrash b1"]
check: [committed-on-leader, unclean-restart-excluded]
expect:
  committed-on-leader: {violated: 17}
  unclean-restart-excluded: {violated: 15}
limits: {states: 50000000}
refs: [R20, KAFKA-15221]
