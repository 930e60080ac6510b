name: kip-903
place: 5
title: A proposal is about one life of a broker (KIP-903)
about: >-
  Up to 3.5 a leader proposes that a follower joins the ISR, and by the time the controller decides the follower may have
  come back with an empty disk.
words: [ISR, high watermark, AlterPartition, broker epoch]
scenes:
  - title: The follower leaves the ISR
    text: Two replicas, min.insync.replicas=1. The session of b2 expires; b1 commits alone.
    run: lesson-kip-903
    until: 5
  - title: It is to join again
    text: b2 is back and fetches at offset 1, so it has everything. b1 proposes to take it in. Then b2 loses power.
    run: lesson-kip-903
    from: 6
    until: 9
    predict:
      question: The proposal is still on its way to the controller. What becomes of it?
      answer: It is accepted. b2 is alive, and nothing says that it is not the b2 that fetched. Its log is empty.
      after: 10
      sees: b2 in isr and leo(b2) = 0
  - title: An empty member of the ISR
    run: lesson-kip-903
    from: 10
    until: 10
    predict:
      question: The session of b1 expires before b2 has fetched. Who leads, and what is left?
      answer: b2 leads without the record. Only b1 has it, and will cut it off.
      after: 12
      sees: role(b2) = leader and leo(b2) = 0 and leo(b1) = 1
  - title: The loss
    run: lesson-kip-903
    from: 11
    until: 12
  - title: The fix on the same schedule
    text: >-
      KIP-903: fetches carry the broker epoch, which is new with each registration; the proposal names it, and the controller
      refuses one that is about an earlier life.
    run: lesson-kip-903
    against: {as: kip-903}
    from: 10
    until: 12
  - title: Break the fix
    text: >-
      Who may join is right now. But the ISR may shrink to one, and the last one is a member for ever: what if it is the one
      that loses its disk?
    run: lesson-kip-966
    from: 8
    until: 12
    predict:
      question: b1 was the last in the ISR and has lost the record; b2 and b3 have it. b1 comes back. Who may lead?
      answer: Only b1, for the ISR is {b1}. That is the next lesson, KIP-966.
      after: 13
      sees: leader = b1 and leo(b1) = 0 and leo(b2) = 1
exercises:
  - title: Have the controller refuse
    kind: setting
    most: 2
    task: >-
      Under this setting committed-on-leader breaks, as in the lesson. Change one constant or two, so that it holds in all
      states.
    start: |
      model: kafka
      generation: kip-497
      set: {replicas: 2, min_insync_replicas: 1, records: 1, lossy_crashes: 1, fences: 2, unfences: 2, lag_timeouts: 1,
            max_leader_epoch: 1, reply_hw: after, hw_waits_for_caught_up: off, shrink_bumps_leader_epoch: off,
            diverge_skips_hw: on, equal_epoch_news: off}
      without: [Elect, "LossyCrash b1"]
      check: [committed-on-leader]
      limits: {states: 3000000}
    keep: [reply_hw, hw_waits_for_caught_up]
    free: [min_insync_replicas]
    musts:
      - claim: committed-on-leader
        is: holds
        hint: >-
          When the controller decides, what must it know of the newcomer, and of whether it is the one that fetched? Or what
          keeps its record from being lost at all?
  - title: Lose a record all the same
    kind: schedule
    most: 8
    task: >-
      With KIP-903 and min.insync.replicas=1: complete the steps so that committed-on-leader breaks, and nobody joins the ISR
      on the way. At most 8 actions.
    start: |
      model: kafka
      generation: kip-903
      set: {replicas: 2, min_insync_replicas: 1, kills: 0, elections: 0}
      steps:
        - produce: {to: b1, values: a}
        - fence: b2
    musts:
      - ask: size(committed) > 0
        is: reachable
        hint: The record is not committed. For whom does b1 still wait, and what has it not heard?
      - ask: size(committed) > 0 and leo(b1) = 0
        is: reachable
        hint: b1 still has the record. What takes records from a log that was not flushed?
      - claim: committed-on-leader
        is: violated
        hint: The record is gone, and nobody leads yet who lacks it. Who may, and what has to happen first?
