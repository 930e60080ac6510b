name: picture-of-logs
title: Each follower holds the part of the leader's log that it has fetched
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 2}
steps:
  - produce: {values: a}
  - replicate: [b2, b3]
  - produce: {values: b}
  - replicate: b2
  - produce: {values: c}
    expect: {leader: b1, log: {b1: "a, b, c", b2: "a, b", b3: a}, leo: {b1: 3, b2: 2, b3: 1}, offsets: "2"}
