name: kafka-16234-fixed
title: "KAFKA-16234: with the fix, a replica in a failed log directory stays offline"
about: >-
  This spec runs the same scenario as kafka-16234-broken with the fix from Kafka 3.7.1. With the fix, b2 does not
  create an empty replica. The controller may still elect b2 while unaware of the disk failure. However, b2's replica
  is offline and serves no requests. The partition stays offline until b1 returns with the committed record.
model: kafka
generation: "3.7"
set: {replicas: 2, min_insync_replicas: 1, replica_recreated_in_other_dir: off}
check: [committed-on-leader]
expect:
  committed-on-leader: holds
refs: [KAFKA-16234, KIP-858]
steps:
  - produce: {to: b1, values: m}
  - replicate: {follower: b2, rounds: 2}
    expect: {committed: m}
  - dir-fails: b2
    expect: {log: {b2: m}, directory: {b2: failed}, role: {b2: idle}}
  - learn: b2
    expect: {refused: its replica is offline, isr: [b1, b2]}
  - fence: b1
    expect: {leader: b2}
  - report-dir: b2
    expect: {directory: {b2: told}, offline: [b2], leader: nobody}
