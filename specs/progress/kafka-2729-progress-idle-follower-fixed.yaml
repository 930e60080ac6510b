name: kafka-2729-progress-idle-follower-fixed
title: "KAFKA-2729: with the fix, writes complete even if a follower leaves the ISR and stops fetching"
about: >-
  A follower may stop fetching after it leaves the ISR. The leader always learns of the removal, so the high
  watermark advances without that follower. What operators see: the ISR shrinks once, and producers get their
  responses.
model: kafka
generation: kip-497
set: {replicas: 2, min_insync_replicas: 1, records: 1, session_expirations: 1, session_recoveries: 1, lag_timeouts: 1,
      max_leader_epoch: 1, fetch_response_hw: after, hw_waits_for_caught_up: off, track_acks: with-hw}
fairness: silent
check: [produce-answered, hw-advances]
expect:
  produce-answered: holds
  hw-advances: holds
limits: {states: 50000000}
refs: [R09, KAFKA-2729, KIP-497]
