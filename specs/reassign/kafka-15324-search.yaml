name: kafka-15324-search
title: Nothing is lost where no reassignment raises the leader epoch
about: >-
  A proposal (closed, never merged): the leader epoch does not rise when a replica leaves the assignment. Within
  these bounds nothing is lost by that, and nobody is in the ISR who is no replica, since the controller looks who is
  one. Two faults that have nothing to do with reassignments are closed: news that drop an expansion, and leaders
  that are elected again.
model: kafka
generation: "3.6"
set: {replicas: 3, initial_replicas: 2, min_insync_replicas: 1, records: 1, fences: 0, unfences: 0, lag_timeouts: 1,
      elections: 0, max_leader_epoch: 1, reply_hw: after, reassignment: process, reassignments: 1,
      reassignment_raises_epoch: never, equal_epoch_news: off, reelection_resets_remotes: on}
check: [committed-on-leader, hw-within-controller-isr, leader-in-isr]
expect:
  committed-on-leader: holds
  hw-within-controller-isr: holds
  leader-in-isr: holds
limits: {states: 50000000}
refs: [KAFKA-15324]
