# A control, not a pair: docs/warts.md says what of the fault is expressed.
name: r35-jepsen-2022-control
title: R35. The core of replication keeps what those clients saw broken
about: >-
  The report found duplicates and shifted offsets in a compatible system, from retries of idempotent and
  transactional producers. retry-broken and retry-fixed have the retries, without and with numbers; epochs of
  producers are not part of the model. What a client may rely on from replication alone holds here: nothing that
  was read changes, and no two replicas differ below their high watermarks. In a cluster: if this is what you see,
  look at producer ids and transactions, not at replication.
model: kafka
generation: kip-966
set: {replicas: 2, min_insync_replicas: 1, records: 2, reads: 1, fences: 1, unfences: 1, lag_timeouts: 1,
      max_leader_epoch: 2, elections: 1, reply_hw: after, hw_waits_for_caught_up: off, equal_epoch_news: off}
check: [log-matching-below-hw, consumer-repeatable, committed-stable]
expect:
  log-matching-below-hw: holds
  consumer-repeatable: holds
  committed-stable: holds
limits: {states: 50000000}
refs: [R35]
