name: transaction-commit
title: "Transaction commit: resource managers never disagree, and the protocol ends once all have decided"
doc: >-
  The expected deadlock is the final state in which all resource managers have aborted. They can also all
  commit.
model: transaction-commit
check: [consistent, deadlock]
expect:
  consistent: holds
  deadlock: {violated: 4}
symmetry: on
