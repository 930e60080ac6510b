# mc found this bug, and the KAFKA-16540 fix does not cover it. The leader and the controller disagree on
# min.insync.replicas only until the leader applies the change. min-isr-raised-fixed checks the proposed fix.
name: kafka-16540-raised-control
title: Data loss when min.insync.replicas is raised just before an ISR shrink
about: >-
  An operator raises min.insync.replicas. A follower then leaves the ISR, and the controller lists it as an eligible
  leader replica. The leader receives both changes together but applies the smaller ISR first. Using the old minimum,
  it commits a record that the eligible replica lacks. No release fixes this bug, and it has no upstream ticket.
  docs/findings.md describes the loss on real clusters. What operators see: the loss follows a change of
  min.insync.replicas with kafka-configs --alter. Make that change only while the cluster is quiet.
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 1, records: 1, min_isr_changes: 1, session_expirations: 3, session_recoveries: 1,
      lag_timeouts: 0, max_leader_epoch: 3, fetch_response_hw: after, hw_waits_for_caught_up: off}
check: [elr-complete, committed-on-leader]
expect:
  elr-complete: {violated: 6}
  committed-on-leader: {violated: 9}
limits: {states: 50000000}
refs: [R32]
