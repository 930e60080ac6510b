name: ladder-truncate-to-hw
title: "KIP-101: data loss when a follower truncates to a stale high watermark (ported from TLA+)"
model: kafkaspec/truncate-to-hw
set: {replicas: 2, log_size: 1, max_records: 1, max_leader_epoch: 1}
check: [WeakIsr, StrongIsr, LeaderInIsrIntended, TypeOk]
expect:
  WeakIsr: {violated: 9}        # counts states: the initial state, plus one for each step
  StrongIsr: {violated: 10}
symmetry: off
limits: {states: 500000000}
refs: [KIP-101]
