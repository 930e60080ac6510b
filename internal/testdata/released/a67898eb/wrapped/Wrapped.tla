---- MODULE Wrapped ----
EXTENDS Naturals
VARIABLES x, seen
Init == x = 0 /\ seen = 0
Up(n) == x + n <= 9 /\ x' = x + n
Reset == x = 9 /\ x' = 0
Old == Reset \/ \E n \in 1..2 : Up(n)
Look == seen' = x /\ UNCHANGED x
Next == (Old /\ UNCHANGED seen) \/ Look
Spec == Init /\ [][Next]_<<x, seen>> /\ WF_x(Next)
Bounded == seen <= 9
Low == seen < 3
Settles == <>[](x = 9)
====
