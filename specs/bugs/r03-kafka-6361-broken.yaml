# The shortest length is that of V21; three epochs are enough for it.
name: r03-kafka-6361-broken
title: R03. An end offset alone leaves foreign records in place after quick fail-overs
about: >-
  The leader does not know the follower's last epoch and answers with the start of the next one that it does
  know. That lies beyond the fork, so the follower keeps records that the leader never had, and fetches on
  from there. In a cluster: after several leader changes with unclean election, followers on 0.11 or 1.x catch
  up without a truncation in their log although the epoch files of the replicas disagree.
model: kafka
generation: kip-320
set: {replicas: 2, min_insync_replicas: 1, records: 3, fences: 3, unfences: 3, lag_timeouts: 0,
      max_leader_epoch: 3, unclean_elections: 3, reply_hw: after, hw_waits_for_caught_up: off,
      cache_trunc_on_noop: on, truncation: epoch-offset}
without: [Shrink]
check: [remote-prefix-matches]
expect:
  remote-prefix-matches: {violated: 11}
limits: {states: 50000000}
refs: [R03, KAFKA-6361, KIP-279]
