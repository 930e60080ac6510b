name: end-offset-with-epoch
title: "KIP-279: logs match when OffsetsForLeaderEpoch returns an epoch and its end offset"
model: kafka
generation: kip-320
set: {replicas: 2, min_insync_replicas: 1, records: 3, session_expirations: 4, session_recoveries: 4, lag_timeouts: 0,
      max_leader_epoch: 4, fetch_response_hw: after, hw_waits_for_caught_up: off, unclean_elections: 4,
      shrink_bumps_leader_epoch: off, always_truncate_epoch_cache: on, truncation: epoch-pair}
without: [Shrink, Elect]
check: [remote-prefix-matches]
expect:
  remote-prefix-matches: holds
symmetry: off
limits: {states: 4000000}
refs: [KIP-279, KAFKA-6361]
