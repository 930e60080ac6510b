---- MODULE DyadicRationals ----
LOCAL INSTANCE Naturals
LOCAL INSTANCE Sequences
LOCAL INSTANCE TLC

LOCAL Reduce(a) == NATIVE

Zero == [num |-> 0, den |-> 1]
One == [num |-> 1, den |-> 1]
IsDyadicRational(a) == a.den \in {2 ^ n : n \in 0..30}
Half(a) == Reduce([a EXCEPT !.den = 2 * @])
Add(a, b) ==
  LET common == IF a.den < b.den THEN b.den ELSE a.den
      Scaled(c) == c.num * (common \div c.den)
  IN IF a = Zero THEN b ELSE Reduce([num |-> Scaled(a) + Scaled(b), den |-> common])
PrettyPrint(a) == ToString(a.num) \o (IF a \in {Zero, One} THEN "" ELSE "/" \o ToString(a.den))
====
