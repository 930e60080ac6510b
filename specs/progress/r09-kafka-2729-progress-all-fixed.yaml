name: r09-kafka-2729-progress-all-fixed
title: R09. A leader that hears of every ISR change takes back whoever has caught up
about: >-
  The remedy: the ISR comes with the metadata, which are not lost. A follower that returns and fetches is in
  the ISR again and again. In a cluster: every ISR shrink after a session hiccup is followed by an expansion.
model: kafka
generation: kip-497
set: {replicas: 2, min_insync_replicas: 1, records: 1, fences: 1, unfences: 1, lag_timeouts: 1,
      max_leader_epoch: 1, reply_hw: after, hw_waits_for_caught_up: off}
fairness: all
check: [joins-isr]
expect:
  joins-isr: holds
limits: {states: 50000000}
refs: [R09, KAFKA-2729, KIP-497]
