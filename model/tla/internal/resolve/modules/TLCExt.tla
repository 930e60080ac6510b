---- MODULE TLCExt ----
LOCAL INSTANCE TLC

AssertEq(a, b) == IF a = b THEN TRUE ELSE Print(<<"AssertEq: the values differ", a, b>>, FALSE)
TLCNoOp(x) == x
TLCCache(x, key) == x

AssertError(message, x) == UNSUPPORTED
TLCGetOrDefault(key, default) == UNSUPPORTED
TLCGetAndSet(key, F(_, _), x, default) == UNSUPPORTED
Trace == UNSUPPORTED
CounterExample == UNSUPPORTED
ToTrace(counterexample) == UNSUPPORTED
TLCModelValue(name) == UNSUPPORTED
TLCDefer(x) == UNSUPPORTED
PickSuccessor(condition) == UNSUPPORTED
TLCFP(x) == UNSUPPORTED
TLCEvalDefinition(name) == UNSUPPORTED
====
