name: kafka-1211-fixed
title: "KAFKA-1211: truncation by leader epoch keeps committed records after a restart"
about: >-
  With KIP-101, the follower sends OffsetsForLeaderEpoch to learn where its last epoch ends in the leader's log. The
  response shows that the leader also has the committed record, so the follower keeps the record. What operators see:
  since 0.11, every partition has a leader-epoch-checkpoint file, and truncation log lines name an epoch.
model: kafka
generation: kip-101
set: {replicas: 2, min_insync_replicas: 1, records: 1, process_crashes: 1, session_expirations: 2, session_recoveries: 0, lag_timeouts: 0,
      max_leader_epoch: 2, restart_before_fence: on, fetch_response_hw: after, hw_waits_for_caught_up: off,
      truncate_every_epoch_bump: on}
check: [committed-on-leader, hw-within-maximal-isr, never-truncates-committed]
expect:
  committed-on-leader: holds
  hw-within-maximal-isr: holds
  never-truncates-committed: holds
limits: {states: 50000000}
refs: [R01, KAFKA-1211, KIP-101]
