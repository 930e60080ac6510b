name: unclean-election-with-kip-497
title: "KIP-497: a leader never counts divergent records as replicated, even after an unclean leader election"
model: kafka
generation: kip-497
set: {replicas: 2, min_insync_replicas: 1, records: 3, session_expirations: 3, session_recoveries: 3, lag_timeouts: 0,
      max_leader_epoch: 3, fetch_response_hw: after, hw_waits_for_caught_up: off, unclean_elections: 3,
      shrink_bumps_leader_epoch: off, ignore_hw_on_divergence: on, drop_stale_fetches: on}
without: [Shrink, ProposeShrink, Elect]
check: [remote-prefix-matches]
expect:
  remote-prefix-matches: holds
symmetry: off
limits: {states: 50000000}
refs: [KIP-320]
