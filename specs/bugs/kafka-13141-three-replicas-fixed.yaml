name: kafka-13141-three-replicas-fixed
title: "KAFKA-13141: with the fix, 3 replicas lose no data if a re-elected leader discards cached follower offsets"
about: >-
  With the fix for KAFKA-13141, the leader does not record the offset of a diverging fetch. This spec adds a proposed
  fix that no release has: a re-elected leader discards the follower offsets that it saw in its earlier epoch. What
  operators see: no sign of this in logs or metrics.
model: kafka
generation: kip-497
set: {replicas: 3, min_insync_replicas: 1, records: 1, session_expirations: 1, session_recoveries: 0, lag_timeouts: 0,
      max_leader_epoch: 3, planned_elections: 3, fetch_response_hw: after, hw_waits_for_caught_up: off,
      shrink_bumps_leader_epoch: off, ignore_hw_on_divergence: on, ignore_diverging_fetch_offset: on,
      reelection_resets_follower_state: on, drop_stale_fetches: on}
check: [committed-on-leader]
expect:
  committed-on-leader: holds
limits: {states: 50000000}
refs: [R14, KAFKA-13141]
