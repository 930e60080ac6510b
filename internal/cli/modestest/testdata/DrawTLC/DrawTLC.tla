\* expect: exit 0, No error has been found
---- MODULE DrawTLC ----
EXTENDS Integers, TLC
VARIABLE x
Init == x = 0
Next == x' = RandomElement(1..9)
Low == x < 10
Live == <>(x >= 0)
Post == TLCGet("distinct") > 0
====
