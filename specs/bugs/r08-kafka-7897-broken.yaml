name: r08-kafka-7897-broken
title: R08. Records without epochs, and an epoch cache that elections fill
about: >-
  Records in an old format carry no epoch, but since KAFKA-7415 an election enters one into the cache. That
  lone, late entry makes followers trust epochs: a lookup is answered with the start of the entry, far below
  what they share with the leader, and they cut committed records. In a cluster: log.message.format.version
  (or a topic's message.format.version) below 0.11 on brokers that have KAFKA-7415, and truncations by
  thousands of records after a leader change.
model: kafka
generation: kip-320
set: {replicas: 2, min_insync_replicas: 1, records: 2, fences: 1, unfences: 1, lag_timeouts: 0,
      max_leader_epoch: 2, elections: 2, reply_hw: after, hw_waits_for_caught_up: off,
      cache_without_batch_epochs: on}
check: [never-truncates-committed, remote-prefix-matches]
expect:
  never-truncates-committed: {violated: 8}
  remote-prefix-matches: {violated: 9}
limits: {states: 50000000}
refs: [R08, KAFKA-7897]
