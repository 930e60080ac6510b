name: kip-101
title: "KIP-101: data loss despite the fix, if the leader's log lacks a follower's last epoch (ported from TLA+)"
model: kafkaspec/kip-101
set: {replicas: 2, log_size: 2, max_records: 2, max_leader_epoch: 2}
check: [WeakIsr, StrongIsr, LeaderInIsrIntended, TypeOk]
expect:
  WeakIsr: {violated: 12}
  StrongIsr: {violated: 12}
symmetry: off
limits: {states: 500000000}
refs: [KIP-101, KIP-279]
