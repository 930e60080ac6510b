name: paxos
title: "Paxos: three acceptors never choose two different values"
model: paxos
check: [agreement, reports-are-true, one-value-a-ballot, chosen-twice]
expect:
  agreement: holds
  reports-are-true: holds
  one-value-a-ballot: holds
  chosen-twice: {reachable: 13}
symmetry: on
refs: [Lamport-2001]
