name: picture-of-a-reassignment
title: A reassignment adds the new replica before it removes the old one
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 1, reassignment: process, initial_replicas: 2}
steps:
  - produce: {values: a}
  - settle
  - reassign: {to: [b1, b3]}
    expect: {replicas: "1,2,3", adding: b3, removing: b2, isr: "1,2"}
