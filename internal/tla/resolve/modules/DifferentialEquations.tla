---- MODULE DifferentialEquations ----
Integrate(equation, from, to, initial) == UNSUPPORTED
====
