name: leader-in-a-ring
title: "Ring leader election: the candidate with the lowest ID becomes the only leader"
model: leader-in-a-ring
set: {nodes: 4}
check: [elects, one-leader, someone-wins]
expect:
  elects: holds
  one-leader: holds
  someone-wins: {reachable: 9}
symmetry: off
refs: [Chang-Roberts-1979]
