# The violation needs a third, slow replica. With two replicas, a follower at the high watermark of a leader
# that is alone in the ISR has every record.
name: kafka-4313-control
title: "KAFKA-4313: a lagging follower can join the ISR if a slow ISR member keeps the high watermark low"
about: >-
  A follower joins the ISR when it reaches the high watermark. If a slow ISR member holds the high watermark
  back, the follower can join far behind the log end offset. Kafka has behaved this way since 2016,
  independently of KAFKA-19996, and durability is no worse for it. What operators see: a follower with a large lag in
  records counts as in sync while another follower is slow.
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 2, records: 2, acks: "1", session_expirations: 0, session_recoveries: 0, lag_timeouts: 2,
      max_leader_epoch: 0, fetch_response_hw: after, strict_min_isr_hw: off}
check: [newcomer-caught-up]
expect:
  newcomer-caught-up: {violated: 6}
limits: {states: 50000000}
refs: [R27, KAFKA-4313]
