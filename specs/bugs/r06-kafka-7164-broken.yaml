# reelection_resets_remotes is on because without it another fault (reelected-leader-keeps-remotes)
# breaks remote-prefix-matches in both forms.
name: r06-kafka-7164-broken
title: R06. A follower that sees the same leader again skips its truncation
about: >-
  A follower misses two elections and sees the old leader's name with a newer epoch. Before the fix it took
  that for no change and kept its log, though the leader had cut its own meanwhile as a follower of somebody
  else. Its suffix is foreign from then on. In a cluster: after two quick leader changes a follower has no
  truncation and no "starting fetcher" line for the second one.
model: kafka
generation: kip-320
set: {replicas: 3, min_insync_replicas: 1, records: 2, fences: 0, unfences: 0, lag_timeouts: 0,
      max_leader_epoch: 2, elections: 2, reply_hw: after, hw_waits_for_caught_up: off,
      reelection_resets_remotes: on, truncate_every_epoch_bump: off}
check: [log-matching-below-hw, remote-prefix-matches]
expect:
  log-matching-below-hw: {violated: 19}
  remote-prefix-matches: {violated: 13}
limits: {states: 50000000}
refs: [R06, KAFKA-7164]
