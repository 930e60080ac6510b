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
set: {replicas: 3, min_insync_replicas: 1, records: 1, session_expirations: 1, session_recoveries: 0, lag_timeouts: 0,
      max_leader_epoch: 3, planned_elections: 3, fetch_response_hw: after, hw_waits_for_caught_up: off,
      shrink_bumps_leader_epoch: off, ignore_hw_on_divergence: on, ignore_diverging_fetch_offset: on,
      reelection_resets_follower_state: off, drop_stale_fetches: on}
check: [committed-on-leader]
expect:
  committed-on-leader: {violated: 14}
limits: {states: 50000000}
refs: [R14, KAFKA-13141]
