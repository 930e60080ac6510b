name: r07-kafka-7415-three-fixed
title: R07. With three replicas registering the epoch is enough if a leader forgets in every new epoch
about: >-
  Both remedies together: every lookup has an answer, and a leader that is elected again hears from its
  followers before it commits. No release has the second. In a cluster: no sign.
model: kafka
generation: kip-320
set: {replicas: 3, min_insync_replicas: 1, records: 1, fences: 1, unfences: 0, lag_timeouts: 0,
      max_leader_epoch: 2, elections: 2, reply_hw: after, hw_waits_for_caught_up: off,
      register_epoch_on_election: on,
      reelection_resets_remotes: on}
check: [never-truncates-committed, remote-prefix-matches]
expect:
  never-truncates-committed: holds
  remote-prefix-matches: holds
limits: {states: 50000000}
refs: [R07, R08, KAFKA-7415, KAFKA-7897]
