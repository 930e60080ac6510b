---- MODULE TLC ----
Print(message, x) == NATIVE
PrintT(message) == NATIVE
Assert(condition, message) == NATIVE
key :> x == NATIVE
f @@ g == NATIVE
Permutations(S) == NATIVE
SortSeq(s, Less(_, _)) == NATIVE
Any == NATIVE
ToString(x) == NATIVE
TLCEval(x) == NATIVE

JavaTime == NATIVE
TLCGet(key) == NATIVE
TLCSet(key, x) == NATIVE
RandomElement(S) == NATIVE
====
