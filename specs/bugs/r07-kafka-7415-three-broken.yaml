name: r07-kafka-7415-three-broken
title: R07. With three replicas an ISR member cuts a committed record though every leader registers its epoch
about: >-
  Leadership comes back to a broker that has learned of nothing in between (chapter 2.7). It counts what it knew
  of a follower that has cut its log meanwhile, and commits without it; another member of the ISR then cuts the
  record. In a cluster: leadership leaves a broker and is back before the broker has noticed, and a follower
  truncates in between.
model: kafka
generation: kip-320
set: {replicas: 3, min_insync_replicas: 1, records: 1, fences: 1, unfences: 0, lag_timeouts: 0,
      max_leader_epoch: 2, elections: 2, reply_hw: after, hw_waits_for_caught_up: off,
      register_epoch_on_election: on,
      reelection_resets_remotes: off}
check: [never-truncates-committed, remote-prefix-matches]
expect:
  never-truncates-committed: {violated: 11}
  remote-prefix-matches: {violated: 12}
limits: {states: 50000000}
refs: [R07, R08, KAFKA-7415, KAFKA-7897]
