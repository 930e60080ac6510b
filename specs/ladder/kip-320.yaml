name: kip-320
title: "KIP-320: committed records survive when requests carry the leader epoch (ported from TLA+)"
model: kafkaspec/kip-320
set: {replicas: 3, log_size: 2, max_records: 2, max_leader_epoch: 2}
check: [WeakIsr, StrongIsr, LeaderInIsrIntended, TypeOk]
expect:
  WeakIsr: holds
  StrongIsr: holds
  LeaderInIsrIntended: holds
  TypeOk: holds
symmetry: off
limits: {states: 500000000}
refs: [KIP-320]
