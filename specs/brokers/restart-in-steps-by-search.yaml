name: restart-in-steps-by-search
title: Between its start and its registration a broker may be in the ELR with an empty log, and nothing is lost by it
about: >-
  The session of a broker that lost its log ends after it has started again: it leaves the ISR below min ISR, and so it
  is eligible, until its registration is accepted in the same moment or later. It is fenced until then, and is not elected.
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 2, records: 1, restart: in-steps, lossy_crashes: 1, fences: 2, unfences: 0,
      lag_timeouts: 0, max_leader_epoch: 2, reply_hw: after, hw_waits_for_caught_up: off, equal_epoch_news: off,
      alter_requests: one}
check: [committed-on-leader, committed-somewhere, hw-within-maximal-isr, elr-complete]
expect:
  committed-on-leader: holds
  committed-somewhere: holds
  hw-within-maximal-isr: holds
  elr-complete: {violated: 10}
limits: {states: 50000000}
refs: [KIP-966]
