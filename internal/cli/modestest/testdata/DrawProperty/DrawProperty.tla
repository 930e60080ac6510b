\* expect: exit 3, followed only one draw
---- MODULE DrawProperty ----
EXTENDS Integers, TLC
VARIABLE x
Init == x = 0
Next == x' = x
Live == \A n \in {RandomElement(1..9)} : <>(x < n)
====
