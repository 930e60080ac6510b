# Found by mc, not in the list of known failures. It needs no crash: leadership
# moves from b1 to b3 and back while b1 learns of nothing in between. In that
# epoch b2 cuts an uncommitted record that b1 still has; b1, leading again,
# goes by what it knew of b2, and commits the record with b3 alone. b2 is in
# the ISR and is elected next.
name: reelected-leader-keeps-remotes
title: A leader that missed an epoch counts a follower that has cut its log meanwhile
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 2, records: 1, fences: 0, lag_timeouts: 0,
      elections: 3, max_leader_epoch: 3, reply_hw: after, hw_waits_for_caught_up: off}
check: [committed-on-leader, hw-within-maximal-isr, isr-recorded-sound, remote-leo-sound]
expect:
  committed-on-leader: {violated: 20}
  hw-within-maximal-isr: {violated: 18}
  isr-recorded-sound: {violated: 12}
  remote-leo-sound: {violated: 13}
symmetry: off
limits: {states: 50000000}
