name: kip-279
place: 3
title: An offset alone does not find the fork (KIP-279)
about: >-
  In 0.11 and 1.x a follower asks where its last epoch ends, and the answer is an offset. After two quick changes of
  leadership that is not enough.
words: [log, leader epoch, truncation, divergence]
scenes:
  - title: Leadership moves
    text: b1 has a and b; b2 has a only, and is in the ISR. The controller moves leadership to b2, which writes x.
    run: lesson-kip-279
    until: 7
  - title: And back, before the old leader has heard of it
    run: lesson-kip-279
    from: 8
    until: 11
    predict:
      question: >-
        b2 asks b1 where epoch 1 ends. b1 has records of epochs 0 and 2 only, and answers with the offset at which the next
        epoch that it knows begins. What does b2 keep?
      answer: >-
        Both its records. The answer is 2, and its log ends at 2. x at offset 1 is of epoch 1; b1 has b there, of epoch 0.
      after: 12
      sees: leo(b2) = 2 and leo(b1) = 3 and not truncating(b2)
  - title: The fork stays
    run: lesson-kip-279
    from: 12
    until: 14
    predict:
      question: b2 asks for offset 3. What does b1 take for committed, and what follows if b2 leads next?
      answer: >-
        All three of its records. b2 is counted for b, which it never had; when it leads, b is gone.
      after: 17
      sees: role(b2) = leader and hw(b1) = 3 and leo(b2) = 3
  - title: The loss
    run: lesson-kip-279
    from: 15
    until: 17
  - title: The fix on the same schedule
    text: >-
      KIP-279: the answer names the largest epoch that the leader knows up to the one asked for, and where that ends. The
      follower cuts to where its own log leaves that epoch, if this is earlier, and asks again if it does not know it.
    run: lesson-kip-279
    against: {as: kip-279}
    from: 12
    until: 17
  - title: Break the fix
    text: >-
      A lookup helps those who look. b2 has heard of no change of leadership: it believes in epoch 0 and goes on fetching,
      and nothing in its fetch says so.
    run: lesson-kip-320
    from: 4
    until: 15
    predict:
      question: b2 has old at offset 0, b1 has new. b2 asks b1 for offset 1. What does b1 make of that?
      answer: It counts b2 for new, and its high watermark rises to 1. That is the next lesson, KIP-320.
      after: 16
      sees: hw(b1) = 1 and epoch(b2) = 0 and epoch(b1) = 2
exercises:
  - title: Close the fork
    kind: setting
    most: 1
    task: >-
      Under this setting remote-prefix-matches breaks: a leader believes of a follower that it has the leader's records
      where it has others. Change one constant, so that it holds in all states. mc explain NAME says what a constant does,
      mc list switches names them.
    start: |
      model: kafka
      generation: kip-320
      set: {replicas: 2, min_insync_replicas: 1, records: 3, fences: 3, unfences: 3, lag_timeouts: 0,
            max_leader_epoch: 3, unclean_elections: 3, reply_hw: after, hw_waits_for_caught_up: off,
            cache_trunc_on_noop: on, truncation: epoch-offset}
      without: [Shrink]
      check: [remote-prefix-matches]
      limits: {states: 3000000}
    keep: [reply_hw, hw_waits_for_caught_up]
    musts:
      - claim: remote-prefix-matches
        is: holds
        hint: What does a follower learn of its leader's log before it cuts its own, and is that enough to find where they fork?
  - title: Say where the follower cuts
    kind: numbers
    task: >-
      The course of the lesson under KIP-279, with two records where there was one. Replace each __ by the number that is
      seen after the step.
    start: |
      model: kafka
      generation: kip-279
      set: {replicas: 2, min_insync_replicas: 2}
      steps:
        - produce: {to: b1, values: a}
        - replicate: {follower: b2, rounds: 1}
        - produce: {to: b1, values: b..d}
        - elect: b2
        - learn: b2
        - produce: {to: b2, values: x..y}
          expect: {leo: {b1: __, b2: __}}
        - elect: b1
        - learn: b1
        - produce: {to: b1, values: e}
        - learn: b2
          expect: {leo: {b2: __}}
        - lookup: b2
          expect: {leo: {b2: __}}
    hints:
      6 leo b1: Count what was written to b1. Epoch 1 has begun elsewhere, and b1 has not heard of it.
      6 leo b2: Count what b2 copied, and what it wrote as the leader of epoch 1.
      10 leo b2: Does a follower cut anything in this protocol before it has asked?
      11 leo b2: The answer names an epoch and its end at b1. Where does that epoch end in the log of b2 itself?
