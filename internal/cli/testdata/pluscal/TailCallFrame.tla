\* A call followed by return does not restore the parameter d of the caller.
---- MODULE TailCallFrame ----
EXTENDS Integers, Sequences, TLC
(* --algorithm TailCallFrame {
procedure Leaf() { leaf: return }
procedure Walk(d) {
 w1: if (d = 0) { call Leaf(); return };
 w2: call Walk(d - 1);
 w3: assert d = 1;
     return }
process (P \in {1}) { go: call Walk(1) }
} *)
====
