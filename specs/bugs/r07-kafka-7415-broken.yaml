name: r07-kafka-7415-broken
title: R07. A leader that has written nothing in its epoch cannot say where an older one ends
about: >-
  Before the fix the epoch cache got entries only from records. A leader that was elected and has not written
  yet does not know its own epoch, so that it has no answer to a follower's lookup of a newer epoch than its
  records have; the follower falls back to its own high watermark, which is R01 again. In a cluster:
  back-to-back elections on an idle partition, then truncations to the high watermark on a broker that has
  epochs.
model: kafka
generation: kip-320
set: {replicas: 2, min_insync_replicas: 1, records: 2, fences: 2, unfences: 1, lag_timeouts: 0,
      max_leader_epoch: 2, elections: 2, reply_hw: after, hw_waits_for_caught_up: off,
      register_epoch_on_election: off}
check: [never-truncates-committed, remote-prefix-matches]
expect:
  never-truncates-committed: {violated: 12}
  remote-prefix-matches: {violated: 12}
limits: {states: 50000000}
refs: [R07, KAFKA-7415]
