name: picture-of-acks
title: An acks=1 record is acknowledged on append; an acks=all record waits for the whole ISR
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 2, track_acks: with-hw}
steps:
  - produce: {values: a, acks: 1}
  - produce: {values: b}
    expect: {acked_by_leader: a, acked: none, waiting: b, leo: {b1: 2}, hw: {b1: 0}}
