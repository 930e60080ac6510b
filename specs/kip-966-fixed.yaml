name: kip-966-fixed
title: "KIP-966: with eligible leader replicas, committed records survive one power failure"
about: >-
  This spec repeats kip-966-data-loss with eligible leader replicas (ELR) enabled. A replica joins the ELR if its
  removal leaves the ISR smaller than min.insync.replicas. A broker that restarts after a power failure is removed
  from both the ISR and the ELR, so the partition waits for a replica that has every committed record. The spec uses 3
  replicas and 1 record, and allows 1 power failure and 3 expired sessions. It excludes lag timeouts, unclean leader
  elections and planned leader changes. One fenced broker can return without restarting,
  so the controller can elect it from the ELR. The spec assumes that two unrelated bugs are fixed: KAFKA-18991, and
  the bug of late-metadata-update, which Kafka 4.4 still has and which loses a record within these bounds. Outside
  these bounds, records can still be lost: see two-power-failures and docs/findings.md.
model: kafka
generation: 4.0-elr
set: {replicas: 3, min_insync_replicas: 2, records: 1, power_failures: 1, session_expirations: 3, session_recoveries: 1,
      lag_timeouts: 0, max_leader_epoch: 3, fetch_response_hw: after, hw_waits_for_caught_up: off, drop_stale_fetches: on,
      reapply_same_partition_epoch: off}
without: [Elect, ProposeShrink]
check: [committed-on-leader]
expect:
  committed-on-leader: holds
controls:
  without-elr: {generation: "4.0", violates: committed-on-leader}
limits: {states: 50000000, memory: 1GiB}
refs: [KIP-966]
