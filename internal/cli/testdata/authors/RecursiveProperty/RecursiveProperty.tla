---- MODULE RecursiveProperty ----
EXTENDS Integers
VARIABLE n
Spec == n = 0 /\ [][n' = (n + 1) % 3]_n /\ WF_n(n' = (n + 1) % 3)
RECURSIVE Visits(_)
Visits(k) == IF k = 0 THEN []<>(n = 0) ELSE []<>(n = k) /\ Visits(k - 1)
Good == Visits(2)
Bad == Visits(3)
====
