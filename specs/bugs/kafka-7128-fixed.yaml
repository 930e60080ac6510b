name: kafka-7128-fixed
title: "KAFKA-7128: ISR expansion is safe if the follower must first reach the start of the leader's epoch"
about: >-
  With the fix, a follower must also reach the start offset of the leader's epoch to join the ISR. A follower that has
  reached that offset has every record that earlier leaders committed. What operators see: after a leader change, a
  follower rejoins the ISR only when it has every record that the leader had when elected.
model: kafka
generation: kip-279
set: {replicas: 3, min_insync_replicas: 1, records: 1, session_expirations: 0, session_recoveries: 0, lag_timeouts: 1,
      max_leader_epoch: 2, planned_elections: 2, fetch_response_hw: after, hw_waits_for_caught_up: off, always_truncate_epoch_cache: on,
      idle_follower_stays_in_isr: on, truncate_every_epoch_bump: on, register_epoch_on_election: on,
      isr_join_needs_epoch_start: on}
without: [Fence]
check: [committed-on-leader]
expect:
  committed-on-leader: holds
limits: {states: 50000000}
refs: [R05, KAFKA-7128]
