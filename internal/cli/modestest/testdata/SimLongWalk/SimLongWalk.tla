\* expect: exit 3
---- MODULE SimLongWalk ----
EXTENDS Integers, TLC
VARIABLE x
Init == x = 0
Next == x' = (x + 1) % 4
Spec == Init /\ [][Next]_x /\ WF_x(Next)
Settles == <>[](x = 0)
====
