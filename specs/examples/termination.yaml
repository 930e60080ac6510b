name: termination
title: "Termination detection: termination is reported only after all nodes have finished"
doc: >-
  The search skips states with more than three messages in flight to one node.
model: termination
set: {nodes: 3}
check: [notices-termination, detects-termination, stays-terminated]
expect:
  notices-termination: holds-within-bounds
  detects-termination: holds-within-bounds
  stays-terminated: holds-within-bounds
symmetry: off
