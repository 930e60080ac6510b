name: kafka-4485-progress-fixed
title: "KAFKA-4485: a follower that keeps up eventually rejoins the ISR, even if writes never stop"
about: >-
  With the fix, a follower is caught up if it has every record that the leader had at the previous fetch. The
  high watermark waits for that follower, so it can join the ISR. This spec lets one fetch return all
  outstanding records; a slower follower would correctly stay out. What operators see: the ISR expands while writes
  continue.
model: kafka
generation: hw-truncation
set: {replicas: 2, min_insync_replicas: 1, records: 2, fetch_records: 2, session_expirations: 0, session_recoveries: 0,
      lag_timeouts: 15, max_leader_epoch: 0, counter_normalization: sliding, idle_follower_stays_in_isr: on, fetch_response_hw: after,
      caught_up_by_previous_fetch: on}
fairness: all
check: [fetcher-joins-isr, joins-isr]
expect:
  fetcher-joins-isr: holds
  joins-isr: holds
limits: {states: 50000000}
refs: [R10, KAFKA-4485]
