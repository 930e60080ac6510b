# "lag_timeouts: 15" means unlimited.
name: unclean-election-enabled
title: "Unclean leader election causes data loss: the new leader lacks a committed record"
model: kafka
generation: kip-497
set: {replicas: 2, min_insync_replicas: 1, records: 1, session_expirations: 2, session_recoveries: 2, lag_timeouts: 15,
      max_leader_epoch: 2, fetch_response_hw: after, hw_waits_for_caught_up: off, unclean_elections: 2,
      shrink_bumps_leader_epoch: off, ignore_hw_on_divergence: on}
without: [Elect]
check: [committed-on-leader]
expect:
  committed-on-leader: {violated: 7}
symmetry: off
limits: {states: 50000000}
refs: [KIP-966]
