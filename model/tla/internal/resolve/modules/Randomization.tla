---- MODULE Randomization ----
RandomSubset(size, S) == UNSUPPORTED
RandomSetOfSubsets(count, size, S) == UNSUPPORTED
TestRandomSetOfSubsets(count, size, S) == UNSUPPORTED
====
