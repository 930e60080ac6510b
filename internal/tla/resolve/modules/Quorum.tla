---- MODULE Quorum ----
QuorumSystem(nodes) ==
  {quorums \in SUBSET (SUBSET nodes) :
    /\ quorums # {}
    /\ \A q \in quorums :
         /\ nodes \ q \notin quorums
         /\ \A a \in nodes : q \cup {a} \in quorums}
====
