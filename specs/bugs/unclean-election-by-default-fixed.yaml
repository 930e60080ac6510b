name: unclean-election-by-default-fixed
title: "KIP-106: with unclean leader election off, the partition goes offline and keeps its records"
about: >-
  With unclean.leader.election.enable=false, the partition stays offline until an in-sync broker returns. No
  committed record is lost. What operators see: OfflinePartitionsCount is above zero.
model: kafka
generation: kip-497
set: {replicas: 3, min_insync_replicas: 2, records: 1, session_expirations: 3, session_recoveries: 1, lag_timeouts: 0,
      max_leader_epoch: 2, fetch_response_hw: after, hw_waits_for_caught_up: off, shrink_bumps_leader_epoch: off,
      ignore_hw_on_divergence: on, unclean_elections: 0, reapply_same_partition_epoch: off, drop_stale_fetches: on}
check: [committed-on-leader]
expect:
  committed-on-leader: holds
limits: {states: 50000000}
refs: [R40, KIP-106]
