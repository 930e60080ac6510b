name: kafka-13091-broken
title: "KAFKA-13091: the high watermark does not advance after an ISR shrink"
about: >-
  The controller confirms that a lagging follower has left the ISR. A record can now be committed because all
  remaining ISR members have it, but the leader does not recompute the high watermark. Producers wait until the next
  fetch or write. What operators see (2.7 to 3.0): on partitions with little traffic, Produce requests with acks=all reach
  request.timeout.ms right after "ISR updated".
model: kafka
generation: kip-497
set: {replicas: 3, min_insync_replicas: 1, records: 1, session_expirations: 1, session_recoveries: 1, lag_timeouts: 2,
      max_leader_epoch: 2, fetch_response_hw: after, hw_waits_for_caught_up: off, shrink_bumps_leader_epoch: off,
      update_hw_after_isr_change: off, reapply_same_partition_epoch: off}
check: [hw-raised-when-possible, committed-on-leader]
expect:
  hw-raised-when-possible: {violated: 5}
  committed-on-leader: holds
limits: {states: 50000000}
refs: [R16, KAFKA-13091]
