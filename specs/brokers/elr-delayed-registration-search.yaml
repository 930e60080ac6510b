name: elr-delayed-registration-search
title: "KIP-966: a broker that lost its log is briefly listed as an eligible leader replica, but is never elected"
about: >-
  A broker loses its log and restarts before its old session expires. When the session expires, the broker leaves the
  ISR, which becomes smaller than min.insync.replicas. The controller therefore lists the broker as an eligible leader
  replica (ELR) until the broker registers again. The broker is fenced during that time, so it cannot be elected and
  no record is lost.
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 2, records: 1, restart: in-steps, power_failures: 1, session_expirations: 2, session_recoveries: 0,
      lag_timeouts: 0, max_leader_epoch: 2, fetch_response_hw: after, hw_waits_for_caught_up: off, reapply_same_partition_epoch: off,
      alter_requests: one}
check: [committed-on-leader, committed-somewhere, hw-within-maximal-isr, elr-complete]
expect:
  committed-on-leader: holds
  committed-somewhere: holds
  hw-within-maximal-isr: holds-within-bounds # The power failure waives it.
  elr-complete: {violated: 10}
limits: {states: 50000000}
refs: [KIP-966]
