\* expect: exit 255, no walk took a step
---- MODULE NoStepTLC ----
EXTENDS Naturals, TLC
VARIABLE x
Init == x = 0
Next == x' = x + 1
Con == x = 0
====
