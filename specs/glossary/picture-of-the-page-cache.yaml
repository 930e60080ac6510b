name: picture-of-the-page-cache
title: Records in the page cache survive a process crash but not a power failure
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 2}
steps:
  - produce: {values: a}
  - settle
  - flush: b3
  - produce: {values: b}
  - settle
  - kill: b2
    expect: {log: {b2: "a, b"}, flushed: {b2: 0}}
  - power-failure: b3
    expect: {log: {b3: a}}
