name: r16-kafka-13091-progress-silent-broken
title: R16. After a confirmed shrink nobody raises the high watermark if the laggard stays silent
about: >-
  The shrink is confirmed and everybody who is left has the record, but the leader looks at the high watermark
  only when somebody fetches or writes. Who is left has fetched everything; who could fetch is the laggard. So
  the producer waits as long as the laggard is silent. In a cluster (2.7 to 3.0): produce requests with
  acks=all that time out right after "ISR updated", on partitions with little traffic.
model: kafka
generation: kip-497
set: {replicas: 3, min_insync_replicas: 1, records: 1, fences: 0, unfences: 0, lag_timeouts: 2,
      max_leader_epoch: 0, reply_hw: after, hw_waits_for_caught_up: off, shrink_bumps_leader_epoch: off,
      equal_epoch_news: off, track_acks: with-hw, hw_after_alter_commit: off}
fairness: silent
check: [produce-answered, hw-advances]
expect:
  produce-answered: {violated: 5}
  hw-advances: {violated: 5}
limits: {states: 50000000}
refs: [R16, KAFKA-13091]
