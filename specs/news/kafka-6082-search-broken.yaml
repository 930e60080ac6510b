name: kafka-6082-search-broken
title: A deposed controller makes a second leader of an epoch, without what the first has committed
about: The search that finds kafka-6082-broken, or a shorter one.
model: kafka
generation: "2.0"
set: {replicas: 3, min_insync_replicas: 1, records: 1, elections: 1, controller_failovers: 1, fences: 0, unfences: 0, lag_timeouts: 1,
      max_leader_epoch: 2, reply_hw: after, hw_waits_for_caught_up: off, reelection_resets_remotes: on}
check: [one-leader-per-epoch, committed-on-leader]
expect:
  one-leader-per-epoch: {violated: 6}
  committed-on-leader: {violated: 9}
limits: {states: 50000000}
refs: [KAFKA-6082]
