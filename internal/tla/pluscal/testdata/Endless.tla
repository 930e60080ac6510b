---- MODULE Endless ----
EXTENDS Integers
(* --fair algorithm Endless {
  variables on = FALSE, n ∈ {0, 1};
  process (Switch = "s") { flip: while (TRUE) { on := ¬on } }
  process (Counter \in {"c"}) { count: while (TRUE) { either { await on; n := 1 - n } or skip } }
} *)
\* BEGIN TRANSLATION (chksum(pcal) = "7c28162a" /\ chksum(tla) = "f03ac6d7")
VARIABLES on, n

vars == << on, n >>

ProcSet == {"s"} \cup ({"c"})

Init == (* Global variables *)
        /\ on = FALSE
        /\ n \in {0, 1}

Switch == /\ on' = ¬on
          /\ n' = n

Counter(self) == /\ \/ /\ on
                       /\ n' = 1 - n
                    \/ /\ TRUE
                       /\ n' = n
                 /\ on' = on

Next == Switch
           \/ (\E self \in {"c"}: Counter(self))

Spec == /\ Init /\ [][Next]_vars
        /\ WF_vars(Next)

\* END TRANSLATION 
====
