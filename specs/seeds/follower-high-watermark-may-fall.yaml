name: follower-high-watermark-may-fall
title: A follower's high watermark can decrease after a leader change; a leader's does not
about: >-
  All replicas have a committed record, but b3 becomes leader before it learns the new high watermark. Follower b2 then
  copies b3's lower high watermark.
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 1}
check: [committed-never-lost, leader-hw-monotone, follower-hw-monotone]
expect:
  follower-hw-monotone: violated
  leader-hw-monotone: holds
refs: [A02, A24]
steps:
  - produce: {values: a}
  - replicate: {follower: [b2, b3], rounds: 1}
  - fetch: b3
  - replicate: b2
    expect: {hw: {b1: 1, b2: 1, b3: 0}}
  - elect: b3
  - learn: b3
    expect: {role: {b3: leader}, hw: {b3: 0}}
  - learn: b2
    expect: {hw: {b2: 1}}
  - replicate: b2
    expect: {hw: {b2: 0, b3: 0}, log: {b2: a}}
  - settle:
    expect: {hw: {b1: 1, b2: 1, b3: 1}}
