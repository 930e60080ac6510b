# Two states longer than V10, which is the same with two brokers and min ISR 1: the third broker has
# to leave the ISR first, and two sessions expire.
name: r40-unclean-by-default-broken
title: R40. The two brokers that are in sync are cut off, and the third is elected with nothing
about: >-
  Unclean election was the default, the in-sync brokers were unreachable, and the third was elected at once.
  When the others came back they cut their logs to its. Min ISR does not help: it was met when the records
  were acknowledged. In a cluster: UncleanLeaderElectionsPerSec, and truncations by thousands of records when
  the brokers return.
model: kafka
generation: kip-497
set: {replicas: 3, min_insync_replicas: 2, records: 1, fences: 3, unfences: 1, lag_timeouts: 0,
      max_leader_epoch: 2, reply_hw: after, hw_waits_for_caught_up: off, shrink_bumps_leader_epoch: off,
      diverge_skips_hw: on, unclean_elections: 1, equal_epoch_news: off, drop_stale_fetches: on}
check: [committed-on-leader]
expect:
  committed-on-leader: {violated: 8}
limits: {states: 50000000}
refs: [R40, KIP-106]
