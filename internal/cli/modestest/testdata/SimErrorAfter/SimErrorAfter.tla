\* expect: exit 76, found a violation of Inv
---- MODULE SimErrorAfter ----
EXTENDS Naturals, TLC
VARIABLE x
Init == x = 0
Next == x' = x + 1
Inv == x # 1
Partial == <<1, 2, 3>>[x + 1] > 0
====
