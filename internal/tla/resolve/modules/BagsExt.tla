---- MODULE BagsExt ----
LOCAL INSTANCE Naturals
LOCAL INSTANCE TLC
LOCAL INSTANCE Folds

BagAdd(bag, x) == IF x \in DOMAIN bag THEN [bag EXCEPT ![x] = @ + 1] ELSE bag @@ (x :> 1)
BagRemoveAll(bag, x) == [y \in DOMAIN bag \ {x} |-> bag[y]]
BagRemove(bag, x) ==
  CASE x \notin DOMAIN bag -> bag
    [] bag[x] = 1 -> BagRemoveAll(bag, x)
    [] OTHER -> [bag EXCEPT ![x] = @ - 1]

FoldBag(Combine(_, _), initial, bag) == NATIVE
SumBag(bag) == FoldBag(+, 0, bag)
ProductBag(bag) == FoldBag(LAMBDA product, n : product * n, 1, bag)

\* As in the community module, Pick is unused, and the copies of each element
\* are first folded on their own.
MapThenFoldBag(Combine(_, _), initial, F(_), Pick(_), bag) ==
  LET Copies(x) == FoldBag(Combine, initial, F(x) :> bag[x])
      First(S) == CHOOSE x \in S : TRUE
  IN MapThenFoldSet(Combine, initial, Copies, First, DOMAIN bag)
====
