name: kafka-12996-broken
title: "KAFKA-12996: a fetch below the log start offset is treated as divergence and stops replication"
about: >-
  Follower b2's last record is from leader epoch 1, but leader b1 has no records from that epoch. b2 fetches from
  offset 2, which is below b1's log start offset of 3. A leader that runs Kafka 2.7 or 2.8.0 checks for log divergence
  before it checks that the fetch offset is in range. b1 therefore responds that the logs diverge, and the response
  carries log start offset 3. b2 tries to raise its own log start offset to 3, which is past the end of its log. The
  attempt fails, and b2 stops replicating the partition. What operators see: the follower logs "Cannot increment the log
  start offset to 3 ... since it is larger than the high watermark 2". The follower marks the partition as failed
  until the next leader epoch.
model: kafka
generation: "2.8"
set: {replicas: 2, min_insync_replicas: 1}
check: [fetcher-alive]
expect:
  fetcher-alive: violated
refs: [KAFKA-12996]
steps:
  - produce: {to: b1, values: a}
  - replicate: {follower: b2, rounds: 2}
  - elect: b2
  - learn: b2
  - produce: {to: b2, values: x}
  - produce: {to: b1, values: [b, c, d], acks: 1}
    note: b1 has not learned of leader epoch 1 yet.
    expect: {log: {b1: "a, b, c, d", b2: "a, x"}}
  - fence: b2
  - learn: b1
    expect: {epoch: {b1: 2}, hw: {b1: 4}, cache: {b1: "0 0, 2 4"}}
  - delete-records: {leader: b1, to: 3}
    expect: {log_start: {b1: 3}, cache: {b1: "0 3, 2 4"}}
  - unfence: b2
  - learn: b2
  - fetch: b2
    expect: {in_flight: {b2: "diverging: epoch 0 ends at 4"}, answered_start: {b2: 3}}
  - respond: b2
    expect: {fetcher: {b2: failed}, hw: {b2: 2}, leo: {b2: 2}}
  - settle:
    expect: {isr: b1, leo: {b2: 2}}
