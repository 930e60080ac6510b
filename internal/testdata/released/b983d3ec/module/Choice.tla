---- MODULE Choice ----
EXTENDS Naturals
VARIABLES x, y
Second(a, b) == b
KeepSecond(a, b) == UNCHANGED Second(a, b)
Init == x = 0 /\ y = 0
Never == x = 9 /\ x' = 0 /\ y' = 0
One == x' = 1
Two == x' = 2
Next == Never \/ (KeepSecond(x, y) /\ (One \/ Two))
Small == x < 2
====
