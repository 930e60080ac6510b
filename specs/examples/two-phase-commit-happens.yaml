name: two-phase-commit-happens
title: "Two-phase commit: a state in which all resource managers commit is reachable"
model: two-phase-commit
check: [all-commit]
expect:
  all-commit: {reachable: 11}
symmetry: on
