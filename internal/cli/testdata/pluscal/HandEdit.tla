---- MODULE HandEdit ----
EXTENDS Integers
\* Author: José Müller
(* --algorithm P
variables count = 0;
define
  Correct == (\A t \in {1, 2} : pc[t] = "Done") => count = 2
end define;
fair process Thread \in {1, 2}
variable seen;
begin
  Read:  seen := count; \* lire à l'été
  Write: count := seen + 1;
end process;
end algorithm; *)
\* BEGIN TRANSLATION
CONSTANT defaultInitValue
VARIABLES pc, count

(* define statement *)
Correct == (\A t \in {1, 2} : pc[t] = "Done") => count = 2

VARIABLE seen

vars == << pc, count, seen >>

ProcSet == ({1, 2})

Init == (* Global variables *)
        /\ count = 0
        (* Process Thread *)
        /\ seen = [self \in {1, 2} |-> defaultInitValue]
        /\ pc = [self \in ProcSet |-> "Read"]

Read(self) == /\ pc[self] = "Read"
              /\ seen' = [seen EXCEPT ![self] = count]
              /\ pc' = [pc EXCEPT ![self] = "Write"]
              /\ count' = count

Write(self) == /\ pc[self] = "Write"
               /\ count' = seen[self] + 1
               /\ pc' = [pc EXCEPT ![self] = "Done"]
               /\ seen' = seen

Thread(self) == Read(self) \/ Write(self)

(* Allow infinite stuttering to prevent deadlock on termination. *)
Terminating == /\ \A self \in ProcSet: pc[self] = "Done"
               /\ UNCHANGED vars

Next == (\E self \in {1, 2}: Thread(self))
           \/ Terminating

Spec == /\ Init /\ [][Next]_vars
        /\ \A self \in {1, 2} : WF_vars(Thread(self))

Hand == 42
Termination == <>(\A self \in ProcSet: pc[self] = "Done")

\* END TRANSLATION 
Mine == count >= 0 \* naïve
====
Notes after the end: café
