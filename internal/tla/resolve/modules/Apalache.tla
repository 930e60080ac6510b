---- MODULE Apalache ----
\* The meaning of Apalache's operators in an explicit-state search.
LOCAL INSTANCE Naturals
LOCAL Ext == INSTANCE SequencesExt

a := b == a = b
Skolem(x) == x
Expand(x) == x
ConstCardinality(x) == x
Guess(S) == CHOOSE x \in S : TRUE
SetAsFun(pairs) == [k \in {p[1] : p \in pairs} |-> (CHOOSE p \in pairs : p[1] = k)[2]]
MkSeq(length, F(_)) == [i \in 1..length |-> F(i)]
FunAsSeq(f, length, capacity) == [i \in 1..Ext!Min({length, capacity}) |-> f[i]]
ApaFoldSeqLeft(Combine(_, _), initial, s) == Ext!FoldLeft(Combine, initial, s)
ApaFoldSet(Combine(_, _), initial, S) == Ext!FoldLeft(Combine, initial, Ext!SetToSeq(S))
Repeat(F(_, _), count, initial) == Ext!FoldLeft(F, initial, [i \in 1..count |-> i])

Gen(size) == UNSUPPORTED
====
