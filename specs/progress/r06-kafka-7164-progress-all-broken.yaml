name: r06-kafka-7164-progress-all-broken
title: R06. A follower that skipped its truncation fetches on for ever beside its leader's log
about: >-
  The follower took the new epoch of a leader that it knew for no change and kept its own record. Leader and
  follower have logs of one length with other records, and every fetch is answered with nothing. In a cluster:
  lag 0, UnderReplicatedPartitions 0, and two replicas whose segments differ.
model: kafka
generation: kip-320
set: {replicas: 3, min_insync_replicas: 1, records: 2, fences: 0, unfences: 0, lag_timeouts: 0,
      max_leader_epoch: 2, elections: 2, reply_hw: after, hw_waits_for_caught_up: off,
      reelection_resets_remotes: on, truncate_every_epoch_bump: off}
fairness: all
check: [follower-catches-up]
expect:
  follower-catches-up: {violated: 25}
limits: {states: 50000000}
refs: [R06, KAFKA-7164]
