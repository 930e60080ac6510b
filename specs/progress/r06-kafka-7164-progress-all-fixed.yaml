name: r06-kafka-7164-progress-all-fixed
title: R06. A follower that looks for its cut in every epoch has its leader's log in the end
about: >-
  The remedy: every new epoch stops the fetcher until the cut is found. In a cluster: a truncation in the
  follower's log after the second leader change.
model: kafka
generation: kip-320
set: {replicas: 3, min_insync_replicas: 1, records: 2, fences: 0, unfences: 0, lag_timeouts: 0,
      max_leader_epoch: 2, elections: 2, reply_hw: after, hw_waits_for_caught_up: off,
      reelection_resets_remotes: on, truncate_every_epoch_bump: on}
fairness: all
check: [follower-catches-up]
expect:
  follower-catches-up: holds
limits: {states: 50000000}
refs: [R06, KAFKA-7164]
