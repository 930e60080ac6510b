---- MODULE Bags ----
EXTENDS TLC
LOCAL INSTANCE Naturals

EmptyBag == NATIVE
IsABag(bag) == NATIVE
BagToSet(bag) == NATIVE
SetToBag(S) == NATIVE
BagIn(x, bag) == NATIVE
CopiesIn(x, bag) == NATIVE
BagCardinality(bag) == NATIVE
a (+) b == NATIVE
a (-) b == NATIVE
a \sqsubseteq b == NATIVE
BagUnion(bags) == NATIVE
BagOfAll(F(_), bag) == NATIVE

SubBag(bag) ==
  LET RECURSIVE Over(_)
      Over(S) ==
        IF S = {} THEN {EmptyBag}
        ELSE LET x == CHOOSE y \in S : TRUE
             IN {IF n = 0 THEN rest ELSE (x :> n) @@ rest : n \in 0..bag[x], rest \in Over(S \ {x})}
  IN Over(DOMAIN bag)
====
