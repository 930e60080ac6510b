---- MODULE StableLivenessLine ----
VARIABLE lit
Spec == lit = FALSE /\ [][lit' = TRUE]_lit
Lights == <>lit
====
