name: kip-320-first-try
title: "KIP-320: in an early design, a fetch from an old epoch makes the leader commit unsafely (ported from TLA+)"
model: kafkaspec/kip-320-first-try
set: {replicas: 3, log_size: 1, max_records: 1, max_leader_epoch: 2}
check: [WeakIsr, StrongIsr, LeaderInIsrIntended, TypeOk]
expect:
  WeakIsr: {violated: 12}
  StrongIsr: {violated: 13}
symmetry: off
limits: {states: 500000000}
refs: [KIP-320]
