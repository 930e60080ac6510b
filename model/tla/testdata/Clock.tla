---- MODULE Clock ----
EXTENDS Naturals
CONSTANT Hours
VARIABLE hour
Init == hour = 0
Next == hour' = (hour + 1) % Hours
InRange == hour < Hours
====
