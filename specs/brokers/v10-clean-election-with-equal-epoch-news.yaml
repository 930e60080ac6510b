name: v10-clean-election-with-equal-epoch-news
title: Equal-epoch news. V10. Without unclean election the partition waits instead
about: The twin of v10-clean-election, as brokers do it.
model: kafka
generation: kip-497
set: {replicas: 2, min_insync_replicas: 1, records: 1, fences: 2, unfences: 2, lag_timeouts: 15,
      max_leader_epoch: 2, reply_hw: after, hw_waits_for_caught_up: off, shrink_bumps_leader_epoch: off,
      diverge_skips_hw: on}
without: [Elect]
check: [committed-on-leader]
expect:
  committed-on-leader: {violated: 10}
symmetry: off
limits: {states: 50000000}
refs: [KAFKA-13790]
