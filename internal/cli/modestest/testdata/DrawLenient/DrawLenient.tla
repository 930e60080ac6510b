\* expect: exit 0, search of one draw
---- MODULE DrawLenient ----
EXTENDS Integers, TLC
VARIABLE x
Init == x = 0
Next == x' = RandomElement(1..9)
Low == x < 10
====
