name: kafka-10471-fixed
title: "KAFKA-10471: with the fix, log recovery runs after a power failure during log loading"
about: >-
  This spec runs the same scenario as kafka-10471-broken with the fix from Kafka 2.8. With the fix, the broker deletes
  the clean shutdown file before it loads its logs.
model: kafka
generation: "2.1"
set: {replicas: 2, min_insync_replicas: 1, clean_shutdown_file_removed_late: off}
check: [recovered-is-durable]
expect:
  recovered-is-durable: holds
refs: [KAFKA-10471]
steps:
  - produce: {to: b1, values: m}
  - replicate: {follower: b2, rounds: 2}
  - shut-down: b2
  - stop: b2
    expect: {marker: {b2: yes}, flushed: {b2: 1}}
  - loading-crash: b2
    expect: {marker: {b2: no}}
  - restart: b2
    expect: {index_torn: {b2: no}, log: {b2: m}}
