name: r36-kafka-7414-fixed
title: R36. A follower whose log is longer cuts it
about: >-
  The remedy: what a longer log means is decided by epochs, not by stopping; the follower cuts to its leader's
  end and goes on. In a cluster: a line about an offset out of range and a truncation.
model: kafka
generation: hw-truncation
set: {replicas: 2, min_insync_replicas: 1, records: 1, fences: 1, unfences: 1, lag_timeouts: 1,
      max_leader_epoch: 2, elections: 2, reply_hw: after, hw_waits_for_caught_up: off, out_of_range: truncate}
check: [nobody-halts]
expect:
  nobody-halts: holds
limits: {states: 50000000}
refs: [R36, KAFKA-7414]
