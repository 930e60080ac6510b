\* Other assigns a local variable of Owner.
---- MODULE ForeignLocal ----
EXTENDS Integers, TLC
(* --algorithm ForeignLocal {
process (Owner = 1) variable mine = 0; { o1: assert mine = 0 }
process (Other = 2) { t1: mine := 5 }
} *)
====
