\* expect: exit 0, The search is incomplete
---- MODULE DequeLevel ----
EXTENDS Naturals, TLC
VARIABLE x
Init == x = 0
Next == x' \in CASE x = 0 -> {1, 2} [] x = 2 -> {3} [] OTHER -> {4}
Con == TLCGet("level") < 10
====
