---- MODULE FiniteSetsExt ----
EXTENDS Integers, FiniteSets, Folds, Functions

FoldSet(Combine(_, _), initial, S) == NATIVE
Quantify(S, P(_)) == NATIVE
kSubset(size, S) == NATIVE
Max(S) == ACCELERATED
Min(S) == ACCELERATED

ReduceSet(Combine(_, _), S, initial) == FoldSet(Combine, initial, S)
SumSet(S) == FoldSet(+, 0, S)
ProductSet(S) == FoldSet(LAMBDA n, product : n * product, 1, S)
MapThenSumSet(F(_), S) == FoldSet(LAMBDA x, sum : F(x) + sum, 0, S)

FlattenSet(sets) == UNION sets
SymDiff(S, T) == (S \cup T) \ (S \cap T)
Choices(sets) == FoldSet(LAMBDA S, partial : {p \cup {x} : p \in partial, x \in S}, {{}}, sets)
ChooseUnique(S, P(_)) == LET matches == {x \in S : P(x)} IN CHOOSE x \in matches : matches = {x}
====
