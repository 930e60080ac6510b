name: ladder-truncate-to-hw
title: A committed record is lost when a new follower cuts its log at a high watermark that lags behind
model: kafkaspec/truncate-to-hw
set: {replicas: 2, log_size: 1, max_records: 1, max_leader_epoch: 1}
check: [WeakIsr, StrongIsr, LeaderInIsrIntended, TypeOk]
expect:
  WeakIsr: {violated: 9}        # states in the shortest trace
  StrongIsr: {violated: 10}
symmetry: off
limits: {states: 500000000}
refs: [KIP-101]
