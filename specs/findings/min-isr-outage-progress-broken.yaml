# mc found this bug; see docs/findings.md.
name: min-isr-outage-progress-broken
title: A partition stays offline after every broker returns, because min.insync.replicas was set during the outage
about: >-
  With eligible leader replicas (ELR), setting min.insync.replicas erases the ELR and the last known leader. An offline
  partition has an empty ISR, so the controller then has no candidate. Only an unclean election ends the outage. What
  operators see: kafka-topics shows no leader and empty Isr, Elr and LastKnownElr fields, although all replicas are running.
model: kafka
generation: "4.3"
set: {replicas: 2, min_insync_replicas: 2, records: 0, min_isr_changes: 1, session_expirations: 2, session_recoveries: 2, lag_timeouts: 0,
      max_leader_epoch: 4, planned_elections: 0}
fairness: all
check: none
eventually_always: {has-leader: leader != none}
expect:
  has-leader: violated
limits: {states: 50000000}
