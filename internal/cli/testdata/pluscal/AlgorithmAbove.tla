\* The draft above the module is translated instead of the algorithm inside.
(* --algorithm Draft { variable v = 0; { a: v := 9 } } *)
---- MODULE AlgorithmAbove ----
EXTENDS Integers
(* --algorithm Inner { variable v = 0; { a: v := 1 } } *)
Small == v < 2
====
