---- MODULE Tank ----
EXTENDS Integers
VARIABLES level, peak, alarm
Init == level = 0 /\ peak = 0 /\ alarm = FALSE
Fill(n) == level + n <= 2 /\ level' = level + n
Drain == level > 0 /\ level' = 0
Older == (\E n \in 1..2 : Fill(n)) \/ Drain
Rise == level' > peak /\ peak' = level'
Stay == level' <= peak /\ peak' = peak
Fall == level' < 0 /\ peak' = 0
Old == Older /\ (Rise \/ Stay \/ Fall)
Ring == peak = 2 /\ level = 0 /\ alarm' = TRUE /\ UNCHANGED <<level, peak>>
Next == (Old /\ UNCHANGED alarm) \/ Ring
Quiet == ~alarm
====
