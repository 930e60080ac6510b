# five-brokers-any-leader with three brokers. three-brokers-without-symmetry is the same check without symmetry
# reduction.
name: three-brokers-any-leader
title: "KIP-966: 3 brokers lose no committed records when up to 2 sessions expire"
model: kafka
generation: "4.3"
set: {next_leader: any, replicas: 3, min_insync_replicas: 2, records: 1, session_expirations: 2, session_recoveries: 1, lag_timeouts: 0,
      max_leader_epoch: 2, track_acks: separate, reads: 1, planned_elections: 0}
check: [acked-all-never-lost, committed-on-leader, committed-stable, consumer-repeatable, elr-complete, hw-within-maximal-isr,
        leader-in-isr, one-leader-per-epoch]
expect:
  acked-all-never-lost: holds
  committed-on-leader: holds
  committed-stable: holds
  consumer-repeatable: holds
  elr-complete: holds
  hw-within-maximal-isr: holds
  leader-in-isr: holds
  one-leader-per-epoch: holds
symmetry: on
refs: [KIP-966]
limits: {states: 50000000}
