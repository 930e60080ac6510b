# The proposed fix for min-isr-outage-progress-broken.
name: min-isr-outage-progress-fixed
title: An offline partition recovers if setting min.insync.replicas keeps its last known leader
about: >-
  With the proposed fix, setting min.insync.replicas erases only the ELR of an offline partition. The controller elects
  the last known leader when that broker returns.
model: kafka
generation: "4.3"
set: {replicas: 2, min_insync_replicas: 2, records: 0, min_isr_changes: 1, session_expirations: 2, session_recoveries: 2, lag_timeouts: 0,
      max_leader_epoch: 4, planned_elections: 0, keep_last_known_leader: on}
fairness: all
check: none
eventually_always: {has-leader: leader != none}
expect:
  has-leader: holds
limits: {states: 50000000}
