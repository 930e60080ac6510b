name: kafka-21954-fixed
title: "KAFKA-21954: with the proposed fix, a broker that lost a log directory leaves the ELR"
about: >-
  With the proposed fix, the controller treats the restart as unclean and removes b2 from the ELR. The partition stays
  offline until b1 returns with the committed record. Released versions do the same if a newly formatted directory takes
  the place of the lost one in log.dirs, because that directory has no clean-shutdown file.
model: kafka
generation: "4.4"
set: {replicas: 3, min_insync_replicas: 2, lost_dir_keeps_clean_shutdown: off}
check: [committed-on-leader]
expect:
  committed-on-leader: holds
refs: [KAFKA-21954, KIP-966]
steps:
  - produce: {to: b1, values: m}
  - replicate: {follower: [b2, b3], rounds: 2}
    expect: {committed: m}
  - shut-down: b3
  - stop: b3
  - shut-down: b2
  - stop: b2
  - shut-down: b1
  - stop: b1
    expect: {leader: nobody, elr: [b1, b2]}
  - replace-disk: b2
    expect: {log: {b2: none}, clean: {b2: no}}
  - restart: b2
    expect: {leader: nobody, elr: [b1]}
  - restart: b1
  - learn: b1
    expect: {role: {b1: leader}, log: {b1: m}}
