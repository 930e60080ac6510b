name: kip-320
title: "Published model: with leader epochs in fetches and truncation, no committed record is lost"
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
