---- MODULE RealTime ----
EXTENDS Reals
VARIABLE now

RTBound(action, v, lower, upper) == UNSUPPORTED
RTnow(v) == UNSUPPORTED
====
