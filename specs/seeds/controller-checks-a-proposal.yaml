name: controller-checks-a-proposal
title: The controller rejects AlterPartition requests that are stale or add an ineligible replica
doc: >-
  A leader has at most one pending ISR change per partition. Kafka batches the changes of different partitions, but the
  model has only one partition.
about: >-
  The controller rejects ISR expansion for a fenced broker, a restarted broker and a broker that is shutting down. Each
  time, the leader drops the pending ISR change. The controller also rejects a request with a stale partition epoch. The
  leader then waits for a metadata update.
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 1}
check: [committed-never-lost, stale-proposal-rejected, fenced-not-in-isr]
refs: [A31, A34, A35]
steps:
  - replicate: b3
  - shrink: b3
    expect: {refused: in sync however long it is silent}
  - produce: {values: a}
  - shrink: b3
  - shrink: b2
    expect: {refused: a change is pending already}
  - alter-partition:
    expect: {verdict: accepted, isr: "1,2", partition_epoch: 1}
  - answer:
    expect: {known_isr: "1,2", pending: none}
  - replicate: {follower: [b2, b3], rounds: 1}
  - fetch: b3
    expect: {pending: expand}
  - respond: b3
  - fence: b3
    note: >-
      b3 is fenced before the controller handles the request. b3 is not in the ISR, so the partition epoch does not
      change.
    expect: {partition_epoch: 1}
  - alter-partition:
    expect: {verdict: INELIGIBLE_REPLICA, isr: "1,2", partition_epoch: 1}
  - answer:
    expect: {pending: none, known_isr: "1,2"}
  - unfence: b3
  - fetch: b3
    expect: {pending: expand}
  - respond: b3
  - kill: b3
  - fence: b3
  - restart: b3
    note: b3 now has a newer broker epoch than the one in its last Fetch request.
    expect: {incarnation: {b3: 1}, fenced: none}
  - alter-partition:
    expect: {verdict: INELIGIBLE_REPLICA, isr: "1,2"}
  - answer
  - learn: b3
  - fetch: b3
    expect: {pending: expand}
  - respond: b3
  - shut-down: b3
    expect: {partition_epoch: 1}
  - alter-partition:
    expect: {verdict: INELIGIBLE_REPLICA}
  - answer:
    expect: {pending: none}
  - produce: {values: b}
  - shrink: b2
    expect: {pending: shrink}
  - fence: b2
    note: The controller removes b2 from the ISR, so the leader's pending request now has a stale partition epoch.
    expect: {isr: b1, partition_epoch: 2}
  - alter-partition:
    expect: {verdict: refused as stale, partition_epoch: 2}
  - answer:
    expect: {pending: shrink, known_isr: "1,2"}
  - learn: b1
    expect: {pending: none, known_isr: b1}
