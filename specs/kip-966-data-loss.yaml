name: kip-966-data-loss
title: "KIP-966: data loss when a broker loses power and is elected as the last ISR member"
about: >-
  Kafka 4.0 disables eligible leader replicas (ELR) by default. A broker loses a committed but unflushed record in a
  power failure, and ends up as the last ISR member. When it restarts, the controller elects it, although another
  broker still has the record. min.insync.replicas=2 does not prevent the loss. The spec kip-966-fixed enables ELR.
  Both specs use 3 replicas and 1 record, and allow 1 power failure and 3 expired sessions. They exclude lag timeouts,
  unclean leader elections and planned leader changes. In both specs, a fenced broker can return only by restarting, and the unrelated bug KAFKA-18991 is fixed.
model: kafka
generation: "4.0"
set: {replicas: 3, min_insync_replicas: 2, records: 1, power_failures: 1, session_expirations: 3, session_recoveries: 0,
      lag_timeouts: 0, max_leader_epoch: 3, fetch_response_hw: after, hw_waits_for_caught_up: off, drop_stale_fetches: on}
without: [Elect, ProposeShrink, Unfence]
check: [committed-on-leader]
expect:
  committed-on-leader: {violated: 12}    # counts states: the initial state, plus one for each step
limits: {states: 50000000, memory: 1GiB}
refs: [KIP-966]
