name: r03-kafka-6361-three-fixed
title: R03. With three replicas the answer that names its epoch is enough if a leader forgets in every new epoch
about: >-
  Both remedies together: the lookup finds the fork, and a leader that is elected again hears from its
  followers before it believes anything of them. No release has the second. In a cluster: no sign.
model: kafka
generation: kip-320
set: {replicas: 3, min_insync_replicas: 1, records: 1, fences: 3, unfences: 3, lag_timeouts: 0,
      max_leader_epoch: 3, unclean_elections: 3, reply_hw: after, hw_waits_for_caught_up: off,
      cache_trunc_on_noop: on, truncation: epoch-pair,
      reelection_resets_remotes: on}
without: [Shrink]
check: [remote-prefix-matches]
expect:
  remote-prefix-matches: holds
limits: {states: 50000000}
refs: [R03, KAFKA-6361, KIP-279]
