name: ewd840
title: "Dijkstra's EWD840: a token detects that all nodes in a ring have terminated"
model: ewd840
check: [notices-termination, detects-termination, dijkstra, detected]
expect:
  notices-termination: holds
  detects-termination: holds
  dijkstra: holds
  detected: {reachable: 4}
symmetry: off
refs: [EWD-840]
