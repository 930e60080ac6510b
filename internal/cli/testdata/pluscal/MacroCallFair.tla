\* A call inside a macro loses the fairness of the procedure.
---- MODULE MacroCallFair ----
EXTENDS Integers, Sequences
(* --algorithm MacroCallFair {
variables hits = 0;
macro Go() { call Bump() }
procedure Bump() { inc: hits := hits + 1; return }
fair process (Main = "m") { start: Go() }
} *)
====
