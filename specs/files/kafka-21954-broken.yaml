name: kafka-21954-broken
title: "KAFKA-21954: data loss when a broker restarts without a log directory and is elected from the ELR"
about: >-
  The three brokers shut down cleanly in turn, which leaves b1 and b2 in the ELR. b2 has several log directories, and
  restarts without the one that held its replica. The remaining directory has a clean-shutdown file, so the controller
  keeps b2 in the ELR and elects it with an empty log. The other replicas then truncate their complete logs. What
  operators see (ELR and several log directories): after a directory is removed from log.dirs, the controller elects the
  broker "using ELR", and the followers truncate to offset 0.
model: kafka
generation: "4.4"
set: {replicas: 3, min_insync_replicas: 2}
check: [committed-on-leader]
expect:
  committed-on-leader: violated
refs: [KAFKA-21954, KIP-966]
steps:
  - produce: {to: b1, values: m}
  - replicate: {follower: [b2, b3], rounds: 2}
    expect: {committed: m}
  - shut-down: b3
  - stop: b3
  - shut-down: b2
  - stop: b2
    expect: {isr: [b1], elr: [b2]}
  - shut-down: b1
  - stop: b1
    expect: {leader: nobody, elr: [b1, b2]}
  - replace-disk: b2
    expect: {log: {b2: none}, clean: {b2: yes}}
  - restart: b2
    expect: {leader: b2}
  - learn: b2
    expect: {role: {b2: leader}, log: {b2: none}, committed: m}
