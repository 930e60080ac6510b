---- MODULE _Possible ----
LOCAL INSTANCE TLC

_Track(condition, name) == NATIVE
_Counts == NATIVE
_PrintCounts == PrintT(_Counts)
_CheckName(name) == IF name \in DOMAIN _Counts /\ _Counts[name] # 0 THEN TRUE ELSE ~_PrintCounts
====
