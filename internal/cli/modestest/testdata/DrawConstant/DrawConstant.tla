\* expect: exit 3, followed only one draw
---- MODULE DrawConstant ----
EXTENDS Integers, TLC
VARIABLE x
CONSTANT Start
Draw == RandomElement(1..9)
Init == x = Start
Next == x' = x
====
