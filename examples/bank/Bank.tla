-------------------------------- MODULE Bank --------------------------------
EXTENDS Integers
CONSTANT Accounts
VARIABLES balance, frozen, last

Init == balance \in [Accounts -> 1..2] /\ frozen = {} /\ last = [from |-> "", amount |-> 0]

Transfer(from, to, amount) ==
    /\ from \notin frozen
    /\ balance[from] >= amount
    /\ balance' = [balance EXCEPT ![from] = @ - amount, ![to] = @ + amount]
    /\ last' = [from |-> from, amount |-> amount]

Freeze(account) == frozen' = frozen \cup {account}
Thaw(account)   == frozen' = frozen \ {account}

Next ==
    \/ \E from, to \in Accounts, amount \in 1..2 : Transfer(from, to, amount) /\ UNCHANGED frozen
    \/ \E account \in Accounts : (Freeze(account) \/ Thaw(account)) /\ UNCHANGED <<balance, last>>

NoOverdraft == \A account \in Accounts : balance[account] >= 0
=============================================================================
