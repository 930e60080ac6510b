-------------------------------- MODULE LRU --------------------------------
(* A cache that evicts its least recently used key, with the interface of  *)
(* the package github.com/hashicorp/golang-lru/v2/simplelru.               *)
EXTENDS Integers, Sequences
CONSTANTS Keys, Values, MaxSize
VARIABLES entries, \* the pairs <<key, value>>, least recently used first
          size,    \* the capacity
          result   \* what the last call returned: a value or a count, or 0 for "not found"

Has(key)     == \E i \in DOMAIN entries : entries[i][1] = key
ValueOf(key) == IF Has(key) THEN entries[CHOOSE i \in DOMAIN entries : entries[i][1] = key][2] ELSE 0
Without(key) == SelectSeq(entries, LAMBDA entry : entry[1] # key)
Excess(s, n) == IF Len(s) > n THEN Len(s) - n ELSE 0
Newest(s, n) == SubSeq(s, Excess(s, n) + 1, Len(s))

Init == entries = <<>> /\ size \in 1..MaxSize /\ result = 0

Add(key, value) ==
    LET all == Append(Without(key), <<key, value>>)
    IN  entries' = Newest(all, size) /\ result' = Excess(all, size) /\ UNCHANGED size

Get(key) ==
    /\ entries' = IF Has(key) THEN Append(Without(key), <<key, ValueOf(key)>>) ELSE entries
    /\ result' = ValueOf(key)
    /\ UNCHANGED size

Peek(key)   == result' = ValueOf(key) /\ UNCHANGED <<entries, size>>
Remove(key) == entries' = Without(key) /\ result' = (IF Has(key) THEN 1 ELSE 0) /\ UNCHANGED size

RemoveOldest ==
    /\ entries' = SubSeq(entries, 2, Len(entries))
    /\ result' = IF entries = <<>> THEN 0 ELSE entries[1][2]
    /\ UNCHANGED size

Resize(n) == entries' = Newest(entries, n) /\ size' = n /\ result' = Excess(entries, n)
Purge     == entries' = <<>> /\ result' = 0 /\ UNCHANGED size

Next ==
    \/ \E key \in Keys, value \in Values : Add(key, value)
    \/ \E key \in Keys : Get(key) \/ Peek(key) \/ Remove(key)
    \/ \E n \in 1..MaxSize : Resize(n)
    \/ RemoveOldest
    \/ Purge

WithinSize == Len(entries) <= size

\* No action reads result, so states that differ only in it need the same tests.
View == <<entries, size>>
=============================================================================
