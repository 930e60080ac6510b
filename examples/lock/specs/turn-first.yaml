name: turn-first
title: Yielding the turn before raising the flag violates mutual exclusion
model: lock
order: turn-first
check: [exclusive]
expect: {exclusive: violated}
