name: lamport-mutex
title: "Lamport's mutex: at most one process is in the critical section"
doc: >-
  The search skips states in which a logical clock exceeds 3.
model: lamport-mutex
set: {max_clock: 3}
check: [one-inside]
expect:
  one-inside: holds-within-bounds
symmetry: off
refs: [Lamport-1978]
