name: kafka-14010-search-fixed
title: A leader that drops its change after such an error waits for nothing
about: The twin of kafka-14010-search-broken with what 3.1 has. From 3.2.1 on it sends the request again.
model: kafka
generation: "2.8"
set: {replicas: 2, min_insync_replicas: 1, records: 1, fences: 0, unfences: 0, lag_timeouts: 1, elections: 0,
      max_leader_epoch: 0, reply_hw: after, controller_errors: 1,
      proposal_after_error: dropped}
check: [pending-change-under-way]
expect:
  pending-change-under-way: holds
limits: {states: 50000000}
refs: [KAFKA-14010]
