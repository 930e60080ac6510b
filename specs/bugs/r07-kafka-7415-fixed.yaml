name: r07-kafka-7415-fixed
title: R07. A new leader registers its epoch before it has written anything
about: >-
  The remedy: becoming leader enters the epoch and the current end of the log into the cache, and a new entry
  drops those that conflict with it. Every lookup then has an answer. That is so with two replicas. With three
  both claims break, in 11 and 12 states, by what chapter 2.7 tells: a leader that missed an epoch commits what
  a follower has cut meanwhile (r07-kafka-7415-three-broken). In a cluster: the leader-epoch-checkpoint file
  changes at every election, written to or not.
model: kafka
generation: kip-320
set: {replicas: 2, min_insync_replicas: 1, records: 2, fences: 2, unfences: 1, lag_timeouts: 0,
      max_leader_epoch: 2, elections: 2, reply_hw: after, hw_waits_for_caught_up: off,
      register_epoch_on_election: on}
check: [never-truncates-committed, remote-prefix-matches]
expect:
  never-truncates-committed: holds
  remote-prefix-matches: holds
limits: {states: 50000000}
refs: [R07, KAFKA-7415]
