name: r10-kafka-4485-progress-all-broken
title: R10. While one record is written for each fetch, a follower never rejoins
about: >-
  The leader is alone in the ISR. The follower fetches for ever and gets everything each time; there is one
  record more when it asks again, so that it is at the leader's end at no fetch. Each turn writes a record:
  logs slide, or it would be no loop. The claim asks for whoever goes on fetching; joins-isr holds here, since
  a follower without the last record need not be in the ISR. In a cluster: a partition with small constant
  writes stays in UnderReplicatedPartitions until the producer pauses.
model: kafka
generation: hw-truncation
set: {replicas: 2, min_insync_replicas: 1, records: 2, fetch_records: 2, fences: 0, unfences: 0,
      lag_timeouts: 15, max_leader_epoch: 0, numbers: sliding, idle_stuck_stays: on, reply_hw: after,
      caught_up_by_previous_fetch: off}
fairness: all
check: [fetcher-joins-isr, joins-isr]
expect:
  fetcher-joins-isr: {violated: 7}
  joins-isr: holds
limits: {states: 50000000}
refs: [R10, KAFKA-4485]
