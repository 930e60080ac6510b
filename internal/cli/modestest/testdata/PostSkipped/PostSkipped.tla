\* expect: exit 3, shorter path
---- MODULE PostSkipped ----
EXTENDS Integers, TLC
VARIABLE x
Init == x = 0
Next == \E d \in {1, 2} : x' = x + 3 - d
Shallow == TLCGet("level") < 5
Post == TLCGet("distinct") < 7
====
