name: what-always-holds
title: What the sources say always holds, held against every state of a small cluster
about: >-
  Leaders are in the ISR, one to an epoch; logs agree below the high watermarks; what the leader knows of a follower
  is never more than it has; high watermarks of leaders do not go back, nor beyond a log, nor up while the ISR is below min ISR;
  one ISR change is under way at a time, and the ISR is within what the leader waits for.
model: kafka
generation: kip-966
set: {replicas: 2, min_insync_replicas: 2, records: 2, kills: 1, fences: 2, unfences: 2, lag_timeouts: 2, max_leader_epoch: 2, reply_hw: after,
      equal_epoch_news: off}
check: [leader-in-isr, isr-non-empty, one-leader-per-epoch, log-matching-below-hw, remote-leo-sound, leader-hw-monotone,
        follower-hw-within-log, hw-within-maximal-isr, hw-needs-min-isr, single-pending, isr-within-maximal, epochs-monotone,
        elr-well-formed, elr-complete, committed-on-leader]
limits: {states: 4000000}
refs: [A03, A12, A21, A24, A31, A32, B03, B12, B27, B30, C03, KIP-966]
