---- MODULE SequencesExt ----
EXTENDS Sequences, Naturals, FiniteSets, FiniteSetsExt, Folds, Functions, Bags, TLC

\* Folds.
FoldSeq(Combine(_, _), initial, s) == NATIVE
FoldLeft(Combine(_, _), initial, s) == NATIVE
FoldRight(Combine(_, _), s, initial) == NATIVE
FoldLeftDomain(Combine(_, _), initial, s) == NATIVE
FoldRightDomain(Combine(_, _), s, initial) == NATIVE

\* Conversions.
ToSet(s) == ACCELERATED
SetToSeq(S) == NATIVE
SetToSeqs(S) == NATIVE
SetToSortSeq(S, Less(_, _)) == SortSeq(SetToSeq(S), Less)
SetToAllKPermutations(S) == UNION {SetToSeqs(part) : part \in SUBSET S}
ToBag(s) == [x \in ToSet(s) |-> Quantify(DOMAIN s, LAMBDA i : s[i] = x)]

\* Sets of sequences.
TupleOf(S, length) == [1..length -> S]
SeqOf(S, longest) == UNION {TupleOf(S, length) : length \in 0..longest}
BoundedSeq(S, longest) == SeqOf(S, longest)

\* Searches.
Last(s) == ACCELERATED
Contains(s, x) == NATIVE
SelectInSeq(s, P(_)) == NATIVE
SelectInSubSeq(s, first, last, P(_)) == NATIVE
SelectLastInSeq(s, P(_)) == NATIVE
SelectLastInSubSeq(s, first, last, P(_)) == NATIVE
IsSorted(s, Less(_, _)) == \A j \in 2..Len(s) : \A i \in 1..(j - 1) : Less(s[i], s[j])
SeqMod(i, length) == (((i % length) - 1) % length) + 1

\* Edits.
LOCAL Take(s, n) == SubSeq(s, 1, n)
LOCAL Drop(s, n) == SubSeq(s, n + 1, Len(s))
Cons(x, s) == <<x>> \o s
Snoc(x, s) == Append(s, x)
Front(s) == Take(s, Len(s) - 1)
Reverse(s) == LET n == Len(s) IN [i \in 1..n |-> s[n + 1 - i]]
InsertAt(s, i, x) == Append(Take(s, i - 1), x) \o Drop(s, i - 1)
RemoveAt(s, i) == Take(s, i - 1) \o Drop(s, i)
Remove(s, x) == SelectSeq(s, LAMBDA y : y # x)
RemoveFirst(s, x) == NATIVE
RemoveFirstMatch(s, P(_)) == NATIVE
ReplaceAt(s, i, x) == [s EXCEPT ![i] = x]
ReplaceAll(s, x, y) == [i \in 1..Len(s) |-> IF s[i] # x THEN s[i] ELSE y]
ReplaceSubSeqAt(i, new, old, s) == Take(s, i - 1) \o new \o Drop(s, i + Len(old) - 1)
ReplaceFirstSubSeq(new, old, s) == NATIVE
ReplaceAllSubSeqs(new, old, s) == NATIVE

\* Prefixes, suffixes and subsequences.
IsPrefix(part, s) == NATIVE
LongestCommonPrefix(S) == NATIVE
Suffixes(s) == NATIVE
AllSubSeqs(s) == NATIVE
IsStrictPrefix(part, s) == IsPrefix(part, s) /\ Len(part) < Len(s)
IsSuffix(part, s) == Reverse(part) = Take(Reverse(s), Min({Len(part), Len(s)}))
IsStrictSuffix(part, s) == IsSuffix(part, s) /\ Len(part) < Len(s)
Prefixes(s) == {Take(s, n) : n \in 0..Len(s)}
CommonPrefixes(S) == IF S = {} THEN {} ELSE Prefixes(LongestCommonPrefix(S))
SubSeqs(s) == {SubSeq(s, first, last) : first \in 1..(Len(s) + 1), last \in 0..Len(s)}
IndexFirstSubSeq(part, s) == CHOOSE i \in 1..(Len(s) + 1) : IsPrefix(part, Drop(s, i - 1))

\* Combinations.
FlattenSeq(parts) == IF Len(parts) = 0 THEN parts ELSE FoldLeft(\o, Head(parts), Tail(parts))
Zip(s, t) == [i \in 1..Min({Len(s), Len(t)}) |-> <<s[i], t[i]>>]
Interleave(s, t) ==
  CASE Len(s) = Len(t) ->
    [i \in 1..(2 * Len(s)) |-> <<IF i % 2 = 1 THEN s[(i + 1) \div 2] ELSE t[i \div 2]>>]
====
