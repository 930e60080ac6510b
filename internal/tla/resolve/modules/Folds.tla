---- MODULE Folds ----
\* The element that Pick selects first is combined last.
MapThenFoldSet(Combine(_, _), initial, F(_), Pick(_), S) ==
  LET RECURSIVE Over(_)
      Over(rest) ==
        IF rest = {} THEN initial
        ELSE LET next == Pick(rest) IN Combine(F(next), Over(rest \ {next}))
  IN Over(S)
====
