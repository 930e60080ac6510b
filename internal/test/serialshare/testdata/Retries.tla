---- MODULE Retries ----
\* Each job can fail and start again, so the liveness check has a large graph with cycles.
EXTENDS Integers
CONSTANT N
VARIABLE stage
Jobs == 1..N
Init == stage = [j \in Jobs |-> 0]
Advance(j) == stage[j] < 3 /\ stage' = [stage EXCEPT ![j] = @ + 1]
Fail(j) == stage[j] = 1 /\ stage' = [stage EXCEPT ![j] = 0]
Next == \E j \in Jobs : Advance(j) \/ Fail(j)
Spec == Init /\ [][Next]_stage /\ \A j \in Jobs : WF_stage(Advance(j))
Finishes == (\A j \in Jobs : stage[j] >= 2) ~> (\A j \in Jobs : stage[j] = 3)
====
