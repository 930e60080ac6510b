---- MODULE Bitwise ----
a & b == NATIVE
a | b == NATIVE
a ^^ b == NATIVE
Not(a) == NATIVE
shiftR(a, bits) == NATIVE
====
