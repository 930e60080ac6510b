name: kafka-8012-fixed
title: "KAFKA-8012: with the fix, a replica fetcher thread skips a removed partition and survives"
about: >-
  This spec runs the same scenario as kafka-8012-broken with the fix from Kafka 2.2. With the fix, the fetcher holds one
  lock while it checks that it still owns the partition and truncates the log. The model represents this lock by making
  the check and the truncation one atomic step.
model: kafka
generation: "2.1"
set: {replicas: 2, min_insync_replicas: 1, truncation_of_removed_kills_thread: off}
check: [fetcher-alive]
expect:
  fetcher-alive: holds
refs: [KAFKA-8012]
steps:
  - elect: b2
  - elect: b1
  - learn: b1
  - learn: b2
    note: b2 learns that b1 is leader in epoch 2. b2's log is empty.
    expect: {in_flight: {b2: none}}
  - elect: b2
  - learn: b2
    expect: {role: {b2: leader}}
  - respond: b2
    expect: {refused: is in flight}
  - elect: b1
  - learn: [b1, b2]
    expect: {fetcher: {b2: running}}
  - produce: {to: b1, values: m}
  - settle:
    expect: {leo: {b1: 1, b2: 1}, committed: m}
