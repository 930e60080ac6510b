name: kafka-16146-broken
title: "KAFKA-16146: with tiered storage, a restart resets the log start offset to 0"
about: >-
  Retention deletes all three records of a partition from local and remote storage. The log start offset becomes 3,
  which is also where the first local segment begins. When these two offsets are equal, Kafka 3.6 and 3.7 omit the log
  start offset from the checkpoint file. After a restart, even a clean one, the broker finds no checkpoint entry and
  resets the log start offset to 0. What operators see: ListOffsets returns offsets that were deleted long ago, and
  reading them fails.
model: kafka
generation: "3.7"
set: {replicas: 2, min_insync_replicas: 1, checkpoints: 1}
check: [log-start-monotone]
expect:
  log-start-monotone: violated
refs: [KAFKA-16146]
steps:
  - produce: {to: b1, values: [a, b, c]}
  - replicate: {follower: b2, rounds: 2}
    expect: {committed: "a, b, c"}
  - copy: {leader: b1, to: 3}
  - retain-local: {broker: b1, to: 3}
    expect: {log_start: {b1: 0}, local_start: {b1: 3}}
  - retain-remote: {leader: b1, to: 3}
    expect: {log_start: {b1: 3}}
  - shut-down: b1
  - learn: b2
  - stop: b1
  - restart: b1
    expect: {log_start: {b1: 0}, local_start: {b1: 3}, leo: {b1: 3}, reads_remote: {b1: none}}
