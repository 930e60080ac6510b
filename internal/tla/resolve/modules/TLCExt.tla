---- MODULE TLCExt ----
LOCAL INSTANCE TLC

AssertEq(a, b) == IF a = b THEN TRUE ELSE Print(<<"AssertEq: the values differ", a, b>>, FALSE)
TLCNoOp(x) == x
TLCCache(x, key) == NATIVE

AssertError(message, x) == NATIVE
TLCGetOrDefault(key, default) == NATIVE
TLCGetAndSet(key, F(_, _), x, default) ==
    CHOOSE old \in {TLCGetOrDefault(key, default)} : TLCSet(key, F(old, x))
Trace == NATIVE
CounterExample == NATIVE
ToTrace(counterexample) == NATIVE
TLCModelValue(name) == NATIVE
PickSuccessor(condition) == NATIVE
TLCFP(x) == NATIVE

\* TLC evaluates the argument only in a simulation.
LOCAL TLCDeferInSimulation(x) == UNSUPPORTED
TLCDefer(x) == TLCGet("config").mode = "bfs" \/ TLCDeferInSimulation(x)
TLCEvalDefinition(name) == UNSUPPORTED
====
