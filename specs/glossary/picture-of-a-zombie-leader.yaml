name: picture-of-a-zombie-leader
title: A zombie leader appends a record that no follower fetches
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 2}
steps:
  - produce: {values: a}
  - settle
  - fence: b1
  - learn: b2
  - learn: b3
  - produce: {to: b1, values: b}
    expect: {role: {b1: leader, b2: leader}, leader: b2, log: {b1: "a, b", b2: a}, hw: {b1: 1}, committed: a}
