---- MODULE Lock ----
\* A faulty lock: a client tests and sets the owner in two steps.
EXTENDS Naturals, Sequences, TLC
CONSTANTS Clients, Nobody
VARIABLES pc, owner, history

Init == /\ pc = [c \in Clients |-> "idle"]
        /\ owner = Nobody
        /\ history = <<>>

Test(c) == /\ pc[c] = "idle" /\ owner = Nobody
           /\ pc' = [pc EXCEPT ![c] = "ready"]
           /\ UNCHANGED <<owner, history>>

Set(c) == /\ pc[c] = "ready"
          /\ pc' = [pc EXCEPT ![c] = "critical"]
          /\ owner' = c
          /\ history' = Append(history, [client |-> c, seen |-> {pc[d] : d \in Clients}])

Next == \E c \in Clients : Test(c) \/ Set(c)

Owns(c) == pc[c] = "critical" => \* Only the owner may enter.
             owner = c
Safe == /\ owner \in Clients \cup {Nobody}
        /\ \A c \in Clients : Owns(c)

Permuted == Permutations(Clients)
====
