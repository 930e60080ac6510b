name: kafka-13141-three-replicas-broken
title: "KAFKA-13141: even with the fix, a re-elected leader can lose data by trusting outdated follower offsets"
about: >-
  A broker loses and regains leadership before it receives any metadata update. The broker still trusts the last
  offset that it saw from a follower, although that follower has since truncated its log. The leader commits a record
  that this follower lacks. The fix for KAFKA-13141 cannot help, because the stale offset came from an earlier, valid
  fetch. What operators see: leadership leaves a broker and returns before the broker notices, and a follower truncates in
  between.
model: kafka
generation: kip-497
set: {replicas: 3, min_insync_replicas: 1, records: 1, fences: 1, unfences: 0, lag_timeouts: 0,
      max_leader_epoch: 3, elections: 3, reply_hw: after, hw_waits_for_caught_up: off,
      shrink_bumps_leader_epoch: off, diverge_skips_hw: on, diverge_skips_state_update: on,
      reelection_resets_remotes: off, drop_stale_fetches: on}
check: [committed-on-leader]
expect:
  committed-on-leader: {violated: 14}
limits: {states: 50000000}
refs: [R14, KAFKA-13141]
