---- MODULE PcalIndent ----
EXTENDS Naturals
(* --algorithm A
variables x = 0, y = 0;
define
  Inv == /\ x < 2
         /\ y = 1
            => x > 0
end define;
begin
  a: x := 1;
  b: y := 1;
  c: x := 2;
end algorithm; *)
\* BEGIN TRANSLATION (chksum(pcal) = "a7f1c748" /\ chksum(tla) = "ffac6588")
VARIABLES pc, x, y

(* define statement *)
Inv == /\ x < 2
       /\ y = 1
       => x > 0


vars == << pc, x, y >>

Init == (* Global variables *)
        /\ x = 0
        /\ y = 0
        /\ pc = "a"

a == /\ pc = "a"
     /\ x' = 1
     /\ pc' = "b"
     /\ y' = y

b == /\ pc = "b"
     /\ y' = 1
     /\ pc' = "c"
     /\ x' = x

c == /\ pc = "c"
     /\ x' = 2
     /\ pc' = "Done"
     /\ y' = y

(* Allow infinite stuttering to prevent deadlock on termination. *)
Terminating == pc = "Done" /\ UNCHANGED vars

Next == a \/ b \/ c
           \/ Terminating

Spec == Init /\ [][Next]_vars

Termination == <>(pc = "Done")

\* END TRANSLATION 
====
