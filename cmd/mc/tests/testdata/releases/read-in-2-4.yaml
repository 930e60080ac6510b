name: read-in-2-4
title: A script's read completes in a release with KAFKA-9835
model: kafka
generation: "2.4"
set: {replicas: 2, min_insync_replicas: 1}
steps:
  - produce: {to: b1, values: a}
  - settle
  - read: b1
    expect: {consumed: a}
