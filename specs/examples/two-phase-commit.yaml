name: two-phase-commit
title: "Two-phase commit: resource managers either all commit or all abort"
doc: >-
  Messages can be delayed, but no message is lost and no process fails.
model: two-phase-commit
set: {managers: 3}
check: [consistent, commit-was-promised, final-is-final]
expect:
  consistent: holds
  commit-was-promised: holds
  final-is-final: holds
symmetry: off
