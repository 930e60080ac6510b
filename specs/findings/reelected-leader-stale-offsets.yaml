# mc found this bug; see docs/findings.md. Leadership moves from b1 to b3 and back before b1 receives a metadata
# update. Meanwhile b2 truncates an uncommitted record. b1 relies on its stale offset for b2 and commits that
# record. b2 is still in the ISR and is elected next.
name: reelected-leader-stale-offsets
title: Data loss without a crash when a re-elected leader trusts follower offsets from its earlier epoch
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 2, records: 1, session_expirations: 0, lag_timeouts: 0,
      planned_elections: 3, max_leader_epoch: 3, fetch_response_hw: after, hw_waits_for_caught_up: off}
check: [committed-on-leader, hw-within-maximal-isr, isr-recorded-sound, remote-leo-sound]
expect:
  committed-on-leader: {violated: 20}
  hw-within-maximal-isr: {violated: 18}
  isr-recorded-sound: {violated: 12}
  remote-leo-sound: {violated: 13}
symmetry: off
limits: {states: 50000000}
