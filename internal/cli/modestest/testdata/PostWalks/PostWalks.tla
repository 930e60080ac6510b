\* expect: exit 0, 200 walks
---- MODULE PostWalks ----
EXTENDS Naturals, TLC
VARIABLE x
Init == x = 0
Next == x' = x + 1
Post == TLCGet("stats").traces = 200
====
