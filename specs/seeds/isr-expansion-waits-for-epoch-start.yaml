name: isr-expansion-waits-for-epoch-start
title: "KAFKA-7128: ISR expansion waits until the follower reaches the leader epoch start offset"
about: >-
  b3 is outside the ISR and has an empty log. A record is committed on b1 and b2. Then b2 becomes leader with a stale
  high watermark of 0. b3 has reached that high watermark but not the leader epoch start offset, so b3 stays out of the
  ISR.
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 1}
check: [committed-never-lost]
refs: [A29, A30, KAFKA-7128]
steps:
  - shrink: b3
    expect: {pending: shrink}
  - alter-partition
  - answer:
    expect: {known_isr: "1,2"}
  - produce: {values: a}
  - replicate: b2
  - fetch: b2
    expect: {committed: a}
  - elect: b2
    expect: {leader: b2, isr: "1,2"}
  - learn: b2
    expect: {hw: {b2: 0}}
  - learn: b3
  - fetch: b3
    expect: {known_leo: {b3: 0}, hw: {b2: 0}, epoch_start: {b2: 1}, pending: none}
