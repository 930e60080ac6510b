name: end-offset-without-epoch
title: "KIP-279: log divergence when the OffsetsForLeaderEpoch response gives an offset but no epoch"
model: kafka
generation: kip-320
set: {replicas: 2, min_insync_replicas: 1, records: 3, session_expirations: 4, session_recoveries: 4, lag_timeouts: 0,
      max_leader_epoch: 4, fetch_response_hw: after, hw_waits_for_caught_up: off, unclean_elections: 4,
      shrink_bumps_leader_epoch: off, always_truncate_epoch_cache: on, truncation: epoch-offset}
without: [Shrink, Elect]
check: [remote-prefix-matches]
expect:
  remote-prefix-matches: {violated: 11}
symmetry: off
limits: {states: 50000000}
refs: [KIP-279, KAFKA-6361]
