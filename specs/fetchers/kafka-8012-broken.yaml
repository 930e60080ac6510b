name: kafka-8012-broken
title: "KAFKA-8012: a replica fetcher thread dies while truncating a partition it no longer owns"
about: >-
  Follower b2 has an empty epoch cache, so it cannot truncate by leader epoch. Its fetcher thread prepares to truncate
  to the high watermark instead. b2 then becomes leader, which removes the partition from the fetcher. The fetcher
  thread cannot find the partition and dies. When b2 later becomes a follower again, it has no fetcher thread to
  replicate the partition. What operators see (2.1.1 only): ReplicaFetcherThread throws NullPointerException during a
  leader election. Afterward, every partition that the thread was fetching is under-replicated. All these partitions
  have the same leader, because each fetcher thread reads from one broker.
model: kafka
generation: "2.1"
set: {replicas: 2, min_insync_replicas: 1, truncation_of_removed_kills_thread: on}
check: [fetcher-alive]
expect:
  fetcher-alive: violated
refs: [KAFKA-8012]
steps:
  - elect: b2
  - elect: b1
  - learn: b1
  - learn: b2
    note: b2 learns that b1 is leader in epoch 2. b2's log is empty.
    expect: {in_flight: {b2: a cut at the high watermark}}
  - elect: b2
  - learn: b2
    expect: {role: {b2: leader}}
  - respond: b2
    note: The fetcher thread no longer owns the partition that it tries to truncate.
  - elect: b1
  - learn: [b1, b2]
    expect: {fetcher: {b2: dead}}
  - produce: {to: b1, values: m}
  - settle:
    expect: {leo: {b1: 1, b2: 0}, committed: none}
