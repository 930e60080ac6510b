name: kip-279
title: "KIP-279: an ISR expansion adds a follower that lacks committed records (ported from TLA+)"
model: kafkaspec/kip-279
set: {replicas: 3, log_size: 1, max_records: 1, max_leader_epoch: 1}
check: [WeakIsr, StrongIsr, LeaderInIsrIntended, TypeOk]
expect:
  StrongIsr: {violated: 12}
symmetry: off
limits: {states: 500000000}
refs: [KIP-279, KIP-320]
