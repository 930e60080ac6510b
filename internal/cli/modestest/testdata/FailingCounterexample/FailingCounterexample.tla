\* expect: exit 12, x' = 4
---- MODULE FailingCounterexample ----
EXTENDS Naturals
VARIABLE x
Init == x = 0
Next == x' = (x + 1) % 6
Early == x # 2
Late == x # 4
====
