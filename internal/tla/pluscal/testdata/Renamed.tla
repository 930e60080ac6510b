---- MODULE Renamed ----
EXTENDS Integers
(* --algorithm Renamed
variable x = 0;
process Left = 1 variable t = 0; begin
  read: t := x;
  x: x := t + 1
end process
process Right \in {2, 3} variable t = [t |-> 0]; begin
  read: t.t := x;
  Right: if t.t = 0 then goto read end if
end process
end algorithm *)
\* BEGIN TRANSLATION (chksum(pcal) = "e56a22ac" /\ chksum(tla) = "e9f533d6")
\* Label read of process Left at line 6 col 9 changed to read_
\* Label x of process Left at line 7 col 6 changed to x_
\* Label Right of process Right at line 11 col 10 changed to Right_
\* Process variable t of process Left at line 5 col 27 changed to t_
VARIABLES pc, x, t_, t

vars == << pc, x, t_, t >>

ProcSet == {1} \cup ({2, 3})

Init == (* Global variables *)
        /\ x = 0
        (* Process Left *)
        /\ t_ = 0
        (* Process Right *)
        /\ t = [self \in {2, 3} |-> [t |-> 0]]
        /\ pc = [self \in ProcSet |-> CASE self = 1 -> "read_"
                                        [] self \in {2, 3} -> "read"]

read_ == /\ pc[1] = "read_"
         /\ t_' = x
         /\ pc' = [pc EXCEPT ![1] = "x_"]
         /\ UNCHANGED << x, t >>

x_ == /\ pc[1] = "x_"
      /\ x' = t_ + 1
      /\ pc' = [pc EXCEPT ![1] = "Done"]
      /\ UNCHANGED << t_, t >>

Left == read_ \/ x_

read(self) == /\ pc[self] = "read"
              /\ t' = [t EXCEPT ![self].t = x]
              /\ pc' = [pc EXCEPT ![self] = "Right_"]
              /\ UNCHANGED << x, t_ >>

Right_(self) == /\ pc[self] = "Right_"
                /\ IF t[self].t = 0
                      THEN /\ pc' = [pc EXCEPT ![self] = "read"]
                      ELSE /\ pc' = [pc EXCEPT ![self] = "Done"]
                /\ UNCHANGED << x, t_, t >>

Right(self) == read(self) \/ Right_(self)

(* Allow infinite stuttering to prevent deadlock on termination. *)
Terminating == /\ \A self \in ProcSet: pc[self] = "Done"
               /\ UNCHANGED vars

Next == Left
           \/ (\E self \in {2, 3}: Right(self))
           \/ Terminating

Spec == Init /\ [][Next]_vars

Termination == <>(\A self \in ProcSet: pc[self] = "Done")

\* END TRANSLATION 
====
