package induction

// This file decides \E A \in SUBSET S : v = F(A) without listing the subsets.
//
// If F(A \cup B) = F(A) \cup F(B), and some A satisfies the equation, then so does
// {a \in S : F({a}) \subseteq v}. The same holds for functions and records of such sets.

import ()
