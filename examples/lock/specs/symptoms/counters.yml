kind: observation
entries:
  - name: lost-update
    words: ["counter is <n> and should be <m>", lost update]
    by: the application
    is: harm
    means: Two processes were in the critical section, and one overwrote the other's update.
    next: Check that each process raises its flag before it yields the turn.
    see: [exclusive, turn-first, no-turn]
