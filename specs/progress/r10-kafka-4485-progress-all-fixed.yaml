name: r10-kafka-4485-progress-all-fixed
title: R10. Who has what the leader had at the previous fetch rejoins, however much is written
about: >-
  The remedy: that follower counts as caught up, and the high watermark waits for it, so that it reaches it
  and joins. It fetches as many records as the leader can be ahead: who fetches less than is written is
  rightly left out. In a cluster: the ISR grows back while the writes go on.
model: kafka
generation: hw-truncation
set: {replicas: 2, min_insync_replicas: 1, records: 2, fetch_records: 2, fences: 0, unfences: 0,
      lag_timeouts: 15, max_leader_epoch: 0, numbers: sliding, idle_stuck_stays: on, reply_hw: after,
      caught_up_by_previous_fetch: on}
fairness: all
check: [fetcher-joins-isr, joins-isr]
expect:
  fetcher-joins-isr: holds
  joins-isr: holds
limits: {states: 50000000}
refs: [R10, KAFKA-4485]
