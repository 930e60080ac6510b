\* expect: exit 3, the search stopped before it was complete
---- MODULE PostGoal ----
EXTENDS Naturals, TLC
VARIABLE x
Init == x = 0
Next == x' = (x + 1) % 10
Post == TLCGet("stats").distinct < 8
====
