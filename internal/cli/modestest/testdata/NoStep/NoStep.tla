\* expect: exit 3, incomplete, because no walk took a step
---- MODULE NoStep ----
EXTENDS Naturals, TLC
VARIABLE x
Init == x = 0
Next == x' = x + 1
Con == x = 0
====
