# The natural form of reelected-leader-keeps-remotes: b1 misses that b2 was preferred for a while and was then
# stopped cleanly, as in a rolling restart. b2 gives up its place in the ISR with its leadership, so that b1 goes
# by what it recorded of b3 alone, and acknowledges what only b1 has. docs/findings.md tells how it was played on
# clusters.
name: reelected-leader-after-a-clean-stop
title: A leader misses an epoch that ends with a clean stop, and acknowledges what only it has
model: kafka
generation: "4.3"
set: {replicas: 3, min_insync_replicas: 2, records: 1, fences: 0, lag_timeouts: 0, clean_stops: 1,
      elections: 2, max_leader_epoch: 3, track_acks: with-hw}
check: [acked-all-never-lost, committed-on-leader, hw-within-maximal-isr, isr-recorded-sound]
expect:
  acked-all-never-lost: {violated: 14}
  committed-on-leader: {violated: 14}
  hw-within-maximal-isr: {violated: 12}
  isr-recorded-sound: {violated: 12}
limits: {states: 50000000}
