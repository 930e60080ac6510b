name: kafka-4485-progress-broken
title: "KAFKA-4485: a follower never rejoins the ISR if a new record always arrives before its next fetch"
about: >-
  The leader is the only ISR member, and appends one record between any two fetches. The follower keeps fetching but
  never reaches the log end offset, which violates the property fetcher-joins-isr. The property joins-isr holds,
  because it covers only followers that have every record. To detect the cycle, mc ignores old, fully replicated
  records when it compares states. What operators see: a partition with small constant writes stays in
  UnderReplicatedPartitions until the producer pauses.
model: kafka
generation: hw-truncation
set: {replicas: 2, min_insync_replicas: 1, records: 2, fetch_records: 2, session_expirations: 0, session_recoveries: 0,
      lag_timeouts: 15, max_leader_epoch: 0, counter_normalization: sliding, idle_follower_stays_in_isr: on, fetch_response_hw: after,
      caught_up_by_previous_fetch: off}
fairness: all
check: [fetcher-joins-isr, joins-isr]
expect:
  fetcher-joins-isr: {violated: 7}
  joins-isr: holds
limits: {states: 50000000}
refs: [R10, KAFKA-4485]
