name: picture-of-an-acknowledgement
title: The leader acknowledges an acks=all record when a fetch moves the high watermark past it
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 2, track_acks: with-hw}
steps:
  - produce: {values: a}
  - replicate: [b2, b3]
  - fetch: b2
    expect: {acked: none, hw: {b1: 0}}
  - fetch: b3
    expect: {acked: a, hw: {b1: 1}, waiting: none}
