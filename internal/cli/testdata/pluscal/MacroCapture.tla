\* Take removes an element, so Untouched is false. The argument of Visit replaces the bound k in Take,
\* and both tools exit 0 without a warning. With the bound name changed to j, mc exits 12.
---- MODULE MacroCapture ----
EXTENDS Integers
(* --algorithm MacroCapture {
variables pool = {1, 2}, last = 0;
macro Take() { with (k \in pool) { pool := pool \ {k} } }
macro Visit(k) { Take(); last := k }
{ one: Visit(last + 7);
  two: skip }
} *)
Untouched == pool = {1, 2}
====
