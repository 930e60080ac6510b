\* expect: exit 3, followed only one draw
---- MODULE DrawNext ----
EXTENDS Integers, TLC
VARIABLE x
Init == x = 0
Next == x' = RandomElement(1..9)
Low == x < 10
====
