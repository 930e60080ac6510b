# A control: the other way to two min ISRs is a change that the leader has not heard of yet. It learns
# ISR and min ISR together, and acts on the ISR first.
name: r32-kafka-16540-raised-control
title: R32. A leader that hears of a smaller ISR and of a raised min ISR together goes by the old min ISR once more
about: >-
  Between the change and the moment in which the leader learns of it, both go by different numbers. Whoever leaves after
  the change is eligible, for the controller goes by the new number. The leader takes over the ISR before the settings, so
  that it commits alone what was waiting, and who is eligible has not got it. No release keeps them in order; seen in the
  model, and on clusters only the order. In a cluster: kafka-configs --alter on min.insync.replicas wants a quiet time.
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 1, records: 1, min_isr_changes: 1, fences: 3, unfences: 1,
      lag_timeouts: 0, max_leader_epoch: 3, reply_hw: after, hw_waits_for_caught_up: off}
check: [elr-complete, committed-on-leader]
expect:
  elr-complete: {violated: 6}
  committed-on-leader: {violated: 9}
limits: {states: 50000000}
refs: [R32, KAFKA-16540]
