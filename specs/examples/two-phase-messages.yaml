name: two-phase-messages
title: Two-phase commit with messages implements the transaction commit specification
model: two-phase-messages
check: [consistent, commits-a-transaction, all-commit]
expect:
  consistent: holds
  commits-a-transaction: holds
  all-commit: {reachable: 11}
symmetry: off
refs: [Gray-Lamport-2006]
