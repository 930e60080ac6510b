\* expect: exit 0, exhaustive search
---- MODULE DrawAssumption ----
EXTENDS Integers, TLC
VARIABLE x
ASSUME RandomElement(1..9) < 10
Init == x = 0
Next == x' = x
====
