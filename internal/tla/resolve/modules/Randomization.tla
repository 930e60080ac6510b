---- MODULE Randomization ----
RandomSubset(size, S) == NATIVE
RandomSetOfSubsets(count, size, S) == NATIVE
TestRandomSetOfSubsets(count, size, S) == NATIVE
====
