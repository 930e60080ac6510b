# reelection_resets_remotes is on because without it another fault (reelected-leader-keeps-remotes)
# breaks remote-prefix-matches in both forms.
name: r06-kafka-7164-fixed
title: R06. Every new epoch makes a follower look for its cut
about: >-
  The remedy: what counts is the epoch, not the leader's name. Every new epoch stops the fetcher, and the
  follower asks for its cut before it fetches again. In a cluster: the fetcher is restarted for each leader
  epoch.
model: kafka
generation: kip-320
set: {replicas: 3, min_insync_replicas: 1, records: 2, fences: 0, unfences: 0, lag_timeouts: 0,
      max_leader_epoch: 2, elections: 2, reply_hw: after, hw_waits_for_caught_up: off,
      reelection_resets_remotes: on, truncate_every_epoch_bump: on}
check: [log-matching-below-hw, remote-prefix-matches]
expect:
  log-matching-below-hw: holds
  remote-prefix-matches: holds
limits: {states: 50000000}
refs: [R06, KAFKA-7164]
