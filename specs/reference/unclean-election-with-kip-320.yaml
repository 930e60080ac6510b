name: unclean-election-with-kip-320
title: "KIP-320: a leader never counts divergent records as replicated, even after an unclean leader election"
model: kafka
generation: kip-320
set: {replicas: 2, min_insync_replicas: 1, records: 3, session_expirations: 3, session_recoveries: 3, lag_timeouts: 0,
      max_leader_epoch: 3, fetch_response_hw: after, hw_waits_for_caught_up: off, unclean_elections: 3,
      shrink_bumps_leader_epoch: off, always_truncate_epoch_cache: on}
without: [Shrink, ProposeShrink, Elect]
check: [remote-prefix-matches]
expect:
  remote-prefix-matches: holds
symmetry: off
limits: {states: 50000000}
refs: [KIP-320]
