# See docs/findings.md. No broker stops and no session expires. The AlterPartition response for an ISR shrink
# arrives before the metadata update for that shrink. The update makes the leader drop an ISR expansion that it
# requested in between.
name: late-metadata-update
title: Data loss when a late metadata update makes the leader commit without a follower that it is adding to the ISR
model: kafka
generation: "4.3"
set: {replicas: 3, min_insync_replicas: 2, records: 1, session_expirations: 0, session_recoveries: 0, lag_timeouts: 1, planned_elections: 1,
      track_acks: with-hw}
check: [acked-all-never-lost, committed-on-leader, hw-within-controller-isr, hw-within-maximal-isr]
expect:
  acked-all-never-lost: {violated: 13}
  committed-on-leader: {violated: 13}
  hw-within-controller-isr: {violated: 11}
  hw-within-maximal-isr: {violated: 12}
limits: {states: 50000000}
