name: follower-hw-is-capped-by-its-log
title: A follower's high watermark is capped at its own log end offset
about: >-
  A follower outside the ISR receives ten of twelve committed records. The Fetch response carries high watermark 12, but
  the follower sets its own high watermark to 10.
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 2, fetch_records: 10}
check: [follower-hw-within-log, hw-within-isr]
refs: [A14]
steps:
  - fence: b3
  - learn: b1
    expect: {known_isr: "1,2"}
  - produce: {values: r, count: 12}
  - replicate: {follower: b2, rounds: 3}
    expect: {hw: {b1: 12}}
  - fetch: b3
    expect: {answered_hw: {b3: 12}}
  - respond: b3
    expect: {leo: {b3: 10}, hw: {b3: 10}}
