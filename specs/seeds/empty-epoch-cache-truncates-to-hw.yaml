name: empty-epoch-cache-truncates-to-hw
title: A follower with an empty leader epoch cache truncates to its high watermark
about: >-
  Records in the old message format carry no leader epoch, so the epoch cache stays empty. The follower fetches the
  truncated records again from the new leader.
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 1, cache_without_batch_epochs: on}
check: [committed-never-lost]
refs: [A48, A52, KAFKA-7897]
steps:
  - produce: {values: a, count: 2}
  - replicate: {follower: [b2, b3], rounds: 1}
    expect: {leo: {b2: 2, b3: 2}, hw: {b2: 0}, cache: {b2: empty}}
  - elect: b3
  - learn: b3
    expect: {cache: {b3: "1 2"}}
  - learn: b2
    expect: {follows: {b2: b3}, leo: {b2: 0}, hw: {b2: 0}}
  - settle:
    expect: {log: {b2: a-1..a-2}}
