name: kafka-14372-broken
title: "KAFKA-14372: a consumer is repeatedly redirected to an out-of-sync follower"
about: >-
  The consumer is in the same rack as b3, which has stopped fetching and left the ISR. The leader keeps choosing b3 as
  the preferred read replica, so the consumer receives no new records. What operators see (2.4 to 3.3.1): consumers with
  client.rack stall and their lag grows, while other consumers of the partition keep reading.
model: kafka
generation: "3.3"
set: {replicas: 3, min_insync_replicas: 1, fetch_from_follower: on}
check: [preferred-in-sync, reader-not-reset, reader-misses-nothing]
expect:
  preferred-in-sync: violated
  reader-not-reset: holds
  reader-misses-nothing: holds
refs: [KAFKA-14372, KIP-392]
steps:
  - produce: {to: b1, values: v}
  - replicate: {follower: [b2, b3], rounds: 2}
  - poll: b1
    expect: {reads_from: b3}
  - poll: b3
    expect: {position: 1, consumed: v}
  - return-to-leader: b3
    note: The consumer's preferred read replica expires after metadata.max.age.ms.
  - produce: {to: b1, values: w}
  - shrink: b3
    note: b3 has stopped fetching.
  - alter-partition: b1
  - learn: [b1, b2]
  - replicate: {follower: b2, rounds: 2}
    expect: {isr: [b1, b2], committed: "v, w", leo: {b3: 1}}
  - poll: b1
    expect: {reads_from: b3, position: 1}
  - poll: b3
    note: b3 has no records at offset 1 or later.
    expect: {position: 1, consumed: v}
  - return-to-leader: b3
  - poll: b1
    note: The leader redirects the consumer to b3 again.
    expect: {reads_from: b3, position: 1}
