name: kafka-15324-unchecked
title: Without a new leader epoch the controller has to look who is a replica
about: >-
  kafka-15324-search with a controller that takes any ISR on the newest partition epoch, as ZooKeeper's did in 2.8. A
  leader knows the new partition epoch from the answer to its own proposal, and not yet that a replica has left: that
  one fetches once more, and is back in the ISR. There the leader epoch rises, which keeps it out.
model: kafka
generation: "3.6"
set: {replicas: 3, initial_replicas: 2, min_insync_replicas: 1, records: 0, fences: 0, unfences: 0, lag_timeouts: 1,
      elections: 0, max_leader_epoch: 1, reply_hw: after, reassignment: process, reassignments: 1,
      reassignment_raises_epoch: never, equal_epoch_news: off, reelection_resets_remotes: on,
      controller_checks_replicas: off}
check: [leader-in-isr]
expect:
  leader-in-isr: {violated: 9}
limits: {states: 50000000}
refs: [KAFKA-15324]
