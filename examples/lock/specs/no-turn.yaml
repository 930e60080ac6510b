name: no-turn
title: Without yielding the turn, two processes enter the critical section
model: lock
order: no-turn
check: [exclusive]
expect: {exclusive: violated}
