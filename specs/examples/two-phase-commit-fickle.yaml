name: two-phase-commit-fickle
title: "Two-phase commit: atomicity is violated if a prepared resource manager aborts"
doc: >-
  A resource manager votes to commit, then aborts before the transaction manager decides. The transaction
  manager acts on the vote, so the other resource managers commit.
model: two-phase-commit
variant: fickle
set: {managers: 3}
check: [consistent, commit-was-promised]
expect:
  consistent: {violated: 10}
  commit-was-promised: holds
symmetry: off
refs: [Gray-1978]
