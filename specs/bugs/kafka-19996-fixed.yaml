name: kafka-19996-fixed
title: "KAFKA-19996: before Kafka 3.7, the high watermark keeps advancing, so a lagging follower cannot join the ISR"
about: >-
  Releases before Kafka 3.7 do not have this problem, because their high watermark keeps advancing while the ISR is
  smaller than min.insync.replicas. The high watermark waits only for ISR members and for followers that were recently
  caught up. A lagging follower therefore stays below the high watermark and cannot join the ISR. The follower can still join if another slow replica keeps the high watermark low. However, letting the high watermark advance again would not
  be a safe fix. A leader that is alone in the ISR could again commit records and then lose them in a power failure
  (KIP-966). What operators see: as in releases before 3.7, the high watermark advances below min.insync.replicas.
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 2, records: 2, acks: "1", session_expirations: 0, session_recoveries: 0, lag_timeouts: 2,
      max_leader_epoch: 0, fetch_response_hw: after, strict_min_isr_hw: off, reapply_same_partition_epoch: off}
check: [newcomer-not-alone-behind]
expect:
  newcomer-not-alone-behind: holds
liveness: [isr-stabilises]
limits: {states: 50000000}
refs: [R27, KAFKA-19996]
