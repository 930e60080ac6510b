---- MODULE Stutter ----
EXTENDS Naturals
VARIABLE x
Init == x = 0
Inc == x < 3 /\ x' = x + 1
Never == x = 9 /\ x' = 0
Low == x' < 2
High == x' >= 2
Next == Inc \/ Never \/ (UNCHANGED x /\ (Low \/ High))
Small == x < 3
====
