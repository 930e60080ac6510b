name: picture-of-shutdowns
title: A controlled shutdown flushes the log; a power failure loses unflushed records
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 2}
steps:
  - produce: {values: a}
  - settle
  - shut-down: b2
  - settle
  - stop: b2
    expect: {clean: {b2: yes}, flushed: {b2: 1}, log: {b2: a}}
  - power-failure: b3
    expect: {log: {b2: a, b3: none}, clean: {b3: no}}
