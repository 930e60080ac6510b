---- MODULE Stuck ----
EXTENDS Naturals
VARIABLE x
Init == x = 0
Inc == x < 1 /\ x' = x + 1
Wait == x = 1 /\ x' = x
Never == x = 7 /\ x' = x
Next == (UNCHANGED x /\ (Wait \/ Never)) \/ Inc
====
