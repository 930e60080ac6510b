\* Mark always assigns the variable of Right, also when Left calls it.
---- MODULE SharedLocalName ----
EXTENDS Integers, Sequences, TLC
(* --algorithm SharedLocalName {
procedure Mark() { mk: seen := TRUE; return }
process (Left = 1) variable seen = FALSE; { l1: call Mark(); l2: assert seen }
process (Right = 2) variable seen = FALSE; { r1: call Mark(); r2: assert seen }
} *)
====
