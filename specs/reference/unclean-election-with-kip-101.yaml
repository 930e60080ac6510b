name: unclean-election-with-kip-101
title: KIP-101 does not prevent undetected log divergence after an unclean leader election
model: kafka
generation: kip-101
set: {replicas: 2, min_insync_replicas: 1, records: 3, fences: 3, unfences: 3, lag_timeouts: 0,
      max_leader_epoch: 3, reply_hw: after, hw_waits_for_caught_up: off, unclean_elections: 3,
      shrink_bumps_leader_epoch: off, cache_trunc_on_noop: on, idle_stuck_stays: on,
      truncate_every_epoch_bump: on, expand_needs_leso: on}
without: [Shrink, ProposeShrink, Elect]
check: [remote-prefix-matches]
expect:
  remote-prefix-matches: {violated: 11}
symmetry: off
limits: {states: 50000000}
refs: [KIP-320]
