---- MODULE Sequences ----
Seq(S) == NATIVE
Len(s) == NATIVE
s \o t == NATIVE
Append(s, x) == NATIVE
Head(s) == NATIVE
Tail(s) == NATIVE
SubSeq(s, first, last) == NATIVE
SelectSeq(s, P(_)) == NATIVE
====
