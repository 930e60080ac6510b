# What does not end in a minute where each of five brokers is somebody, whether in order (93 million states) or not. With
# next_leader: any they are interchangeable, but for who leads at the start: one state stands for up to 24. A chapter of
# docs/02-the-model.md has what that costs, and which verdicts the axis changes.
name: five-brokers-any-leader
title: Five brokers, two lost sessions, whoever is elected; a state stands for all that it is with other names
model: kafka
generation: "4.3"
set: {next_leader: any, replicas: 5, min_insync_replicas: 3, records: 1, fences: 2, unfences: 1, lag_timeouts: 0,
      max_leader_epoch: 2, track_acks: separate, reads: 1}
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
