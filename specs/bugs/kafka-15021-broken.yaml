name: kafka-15021-broken
title: "KAFKA-15021: a follower's controlled shutdown delays commits, and also bumps the leader epoch needlessly"
about: >-
  A follower that is shutting down has left the ISR, but the leader still considers it caught up. The leader does not
  advance the high watermark without that follower until replica.lag.time.max.ms has passed, so Produce requests time
  out. Each ISR shrink also bumps the leader epoch, which restarts fetching on all followers. What operators see: acks=all
  requests time out during rolling restarts, and each restart raises the leader epoch by one even if the leader stays
  the same.
model: kafka
generation: kip-497
set: {replicas: 2, min_insync_replicas: 1, records: 1, controlled_shutdowns: 1, session_expirations: 1, session_recoveries: 1,
      lag_timeouts: 1, max_leader_epoch: 2, fetch_response_hw: after, isr_join_needs_unfenced_broker: on, hw_ignores_ineligible: off,
      shrink_bumps_leader_epoch: on, reapply_same_partition_epoch: off}
check: [hw-waits-only-for-eligible, epoch-bumped-only-when-needed, committed-on-leader]
expect:
  hw-waits-only-for-eligible: {violated: 6}
  epoch-bumped-only-when-needed: {violated: 2}
  committed-on-leader: holds
limits: {states: 50000000}
refs: [R21, KAFKA-15021]
