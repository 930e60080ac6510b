# No released fix is modeled. The -fixed spec uses the high watermark behavior from before 3.7.
name: kafka-19996-broken
title: "KAFKA-19996: when the high watermark stalls, a lagging follower can reach it and join the ISR"
about: >-
  Since Kafka 3.7, the high watermark stops advancing while the ISR is smaller than min.insync.replicas. A follower
  that reaches this frozen high watermark joins the ISR, however far it is behind the log end offset. The leader then
  removes the follower from the ISR for lagging, and the cycle repeats. No committed record is lost, but the ISR keeps
  falling back below min.insync.replicas. What operators see: IsrExpandsPerSec and IsrShrinksPerSec rise together on
  partitions with acks=1 traffic and a slow follower.
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 2, records: 2, acks: "1", session_expirations: 0, session_recoveries: 0, lag_timeouts: 2,
      max_leader_epoch: 0, fetch_response_hw: after, strict_min_isr_hw: on, reapply_same_partition_epoch: off}
check: [newcomer-not-alone-behind]
expect:
  newcomer-not-alone-behind: {violated: 6}
liveness: [isr-stabilises]
limits: {states: 50000000}
refs: [R27, KAFKA-19996]
