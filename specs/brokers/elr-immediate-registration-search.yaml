name: elr-immediate-registration-search
title: "KIP-966: eligible leader replicas have every committed record if brokers register as soon as they restart"
about: >-
  This spec repeats elr-delayed-registration-search with one change: a broker starts and registers with the controller in a
  single step.
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 2, records: 1, restart: at-once, power_failures: 1, session_expirations: 2, session_recoveries: 0,
      lag_timeouts: 0, max_leader_epoch: 2, fetch_response_hw: after, hw_waits_for_caught_up: off, reapply_same_partition_epoch: off,
      alter_requests: one}
check: [committed-on-leader, committed-somewhere, hw-within-maximal-isr, elr-complete]
expect:
  committed-on-leader: holds
  committed-somewhere: holds
  hw-within-maximal-isr: holds-within-bounds # The power failure waives it.
  elr-complete: holds
limits: {states: 50000000}
refs: [KIP-966]
