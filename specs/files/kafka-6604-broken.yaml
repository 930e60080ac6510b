name: kafka-6604-broken
title: "KAFKA-6604: a lost high watermark checkpoint moves the latest offset backward"
about: >-
  A broker rewrites the high watermark checkpoint file with only the partitions that it currently hosts. After a
  restart, b2 rewrites the file before it knows all its partitions. One partition's saved high watermark is lost and
  defaults to 0. b2 becomes leader and reports 0 as the latest offset, although the previous leader had reported 1.
  What operators see (with ZooKeeper): a broker logs "No checkpointed highwatermark is found for partition" for an
  existing replica. Consumers reset their offsets after OFFSET_OUT_OF_RANGE errors.
model: kafka
generation: "2.1"
set: {replicas: 2, min_insync_replicas: 1, restart_before_fence: on}
check: [latest-offset-monotone]
expect:
  latest-offset-monotone: violated
refs: [KAFKA-6604]
steps:
  - produce: {to: b1, values: m}
  - replicate: {follower: b2, rounds: 2}
    expect: {hw: {b1: 1, b2: 1}}
  - latest: b1
    expect: {offsets: 1}
  - checkpoint: b2
    expect: {checkpoint: {b2: 1}}
  - kill: b2
  - restart: b2
    expect: {role: {b2: idle}, hw: {b2: 1}}
  - checkpoint-early: b2
    note: b2 writes the checkpoint file while it knows only of other partitions.
    expect: {checkpoint: {b2: 0}}
  - elect: b2
  - learn: b2
    expect: {leo: {b2: 1}, hw: {b2: 0}}
  - latest: b2
    expect: {offsets: 0}
