name: r21-kafka-15021-fixed
title: R21. Who may not join is not waited for, and a shrink keeps the leader epoch
about: >-
  The remedy has two parts: caught-up followers outside the ISR count only if they may join it, and only a new
  leader is a new epoch. In a cluster (3.6): rolling restarts without timeouts and with one leader epoch per
  move of leadership.
model: kafka
generation: kip-497
set: {replicas: 2, min_insync_replicas: 1, records: 1, clean_stops: 1, fences: 1, unfences: 1,
      lag_timeouts: 1, max_leader_epoch: 2, reply_hw: after, eligible_not_fenced: on, hw_ignores_ineligible: on,
      shrink_bumps_leader_epoch: off, equal_epoch_news: off}
check: [hw-waits-only-for-eligible, epoch-bumped-only-when-needed, committed-on-leader]
expect:
  hw-waits-only-for-eligible: holds
  epoch-bumped-only-when-needed: holds
  committed-on-leader: holds
limits: {states: 50000000}
refs: [R21, KAFKA-15021]
