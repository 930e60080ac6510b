\* expect: exit 0, The simulation is incomplete
---- MODULE NoStepWarning ----
EXTENDS Naturals, TLC
VARIABLE x
Init == x = 0
Next == x' = x + 1
Con == x = 0
====
