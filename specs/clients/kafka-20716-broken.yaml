name: kafka-20716-broken
title: "KAFKA-20716: unclean leader election leaves a hanging transaction"
about: >-
  Follower b2 has a transactional record, but leaves the ISR before it copies the marker that ends the transaction.
  Leader b1 commits the marker without b2, so the transaction coordinator considers the transaction complete. After an
  unclean leader election, the transaction is still open on the new leader b2. What operators see (all releases since
  0.11): consumers with isolation.level=read_committed stall at the last stable offset while the high watermark
  advances. An operator must abort the transaction with kafka-transactions.sh.
model: kafka
generation: "3.6"
set: {controller: zookeeper,
      replicas: 2, min_insync_replicas: 1, unclean_elections: 1}
check: [open-has-owner, reader-not-reset]
expect:
  open-has-owner: violated
  reader-not-reset: holds-within-bounds # The unclean election waives it.
refs: [KAFKA-20716, KIP-98, KIP-664]
steps:
  - produce: {to: b1, values: t}
  - replicate: {follower: b2, rounds: 2}
    expect: {committed: t, hw: {b1: 1, b2: 1}, lso: {b1: 0}, transaction: ongoing}
  - end-transaction: {to: b1}
    expect: {transaction: completing, lso: {b1: 0}}
  - shrink: b2
  - alter-partition: b1
  - answer: b1
    expect: {acked: "t, marker", lso: {b1: 2}, transaction: none}
  - kill: b1
  - fence: b1
    expect: {leader: b2}
  - learn: b2
    expect: {log: {b2: t}, lso: {b2: 0}, transaction: none}
  - poll: b2
    expect: {position: 0}
  - abort-hanging: {to: b2}
    expect: {log: {b2: "t, abort"}, lso: {b2: 2}}
  - poll: b2
    expect: {position: 2}
