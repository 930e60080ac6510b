name: clean-election-by-search-with-equal-epoch-news
title: Equal-epoch news. Without unclean election no course of the same cluster loses a record, or shows a consumer another one than before
about: The twin of clean-election-by-search, as brokers do it.
model: kafka
generation: kip-903
set: {replicas: 2, min_insync_replicas: 1, records: 2, kills: 1, fences: 2, unfences: 1, lag_timeouts: 1, max_leader_epoch: 2, unclean_elections: 0, reads: 2, reply_hw: after}
check: [committed-on-leader, consumer-repeatable, committed-somewhere]
expect:
  committed-on-leader: {violated: 12}
  consumer-repeatable: {violated: 13}
  committed-somewhere: {violated: 15}
limits: {states: 50000000}
refs: [KAFKA-13790]
