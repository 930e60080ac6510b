---- MODULE TLAPS ----
\* The names of the provers occur only in proofs, which are not resolved.
====
