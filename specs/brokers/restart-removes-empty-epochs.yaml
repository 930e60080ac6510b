name: restart-removes-empty-epochs
title: "KAFKA-16541: a restart removes epochs without records from the end of the epoch cache"
about: >-
  Loading a log truncates its epoch cache to the log end offset, after a crash or a controlled shutdown. A
  leader with an empty log loses the entry for its own epoch. Its later fetches carry no last fetched epoch.
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 2}
check: [committed-never-lost, epoch-cache-matches-log]
refs: [KAFKA-16541]
steps:
  - look:
    expect: {cache: {b1: "0 0"}, leo: {b1: 0}}
  - kill: b1
  - fence: b1
    expect: {leader: b2, leader_epoch: 1}
  - restart: b1
  - learn: [b1, b2]
    expect: {follows: {b1: b2}, cache: {b1: none, b2: "1 0"}}
  - fetch: b1
    note: If the broker still had its entry for epoch 0, the leader would respond that epoch 0 ends at offset 0.
    expect: {in_flight: {b1: "no records"}}
  - respond: b1
  - produce: {to: b2, values: m, count: 1}
  - settle:
    expect: {cache: {b1: "1 0", b2: "1 0"}}
  - elect: b1
  - settle:
    expect: {cache: {b1: "1 0, 2 1"}}
  - shut-down: b1
  - learn: b1
  - stop: b1
  - restart: b1
    note: The epoch cache is also truncated after a controlled shutdown.
    expect: {cache: {b1: "1 0"}, leo: {b1: 1}}
