name: kafka-15241-broken
title: "KAFKA-15241: data loss when a leader skips uploading records to tiered storage after an unclean leader election"
about: >-
  Leader b1 uploads offsets 0 to 2 to remote storage. Follower b2 has only the record at offset 0, but wins an unclean
  leader election. b2 then commits different records at offsets 1 and 2. In Kafka 3.6, b2 does not upload its new
  records, because remote storage already covers offsets 1 and 2. Local retention then deletes the only copies of b2's
  new records. What operators see: consumers and followers that read those offsets from remote storage get
  "OffsetOutOfRangeException", and the records no longer exist anywhere.
model: kafka
generation: "3.6"
set: {controller: zookeeper,
      replicas: 2, min_insync_replicas: 1, unclean_elections: 1}
check: [history-has-no-hole, remote-matches-committed]
expect:
  history-has-no-hole: violated
  remote-matches-committed: holds-within-bounds # The unclean election waives it.
refs: [KAFKA-15241]
steps:
  - produce: {to: b1, values: a}
  - replicate: {follower: b2, rounds: 2}
    expect: {committed: a}
  - fence: b2
  - learn: b1
  - lag-out: b2
  - produce: {to: b1, values: [b, c]}
    expect: {committed: "a, b, c", isr: b1}
  - copy: {leader: b1, to: 3}
    expect: {copied: {b1: 3}}
  - fence: b1
  - unfence: b2
    note: b2 becomes leader through an unclean leader election.
  - learn: b2
    expect: {role: {b2: leader}, leo: {b2: 1}}
  - produce: {to: b2, values: [x, y]}
    expect: {log: {b2: "a, x, y"}, hw: {b2: 3}}
  - copy: {leader: b2, to: 3}
    expect: {refused: already considers its log uploaded up to offset 3, cache: {b2: "0 0, 2 1"}, copied: {b2: 3}}
  - retain-local: {broker: b2, to: 3}
    expect: {local_start: {b2: 3}, log_start: {b2: 0}, reads_remote: {b2: a}}
  - learn: b1
  - settle:
    note: b1 cannot rebuild its log from remote storage either.
    expect: {leo: {b1: 1}}
