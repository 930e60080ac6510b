name: kip-320
place: 4
title: A fetch says which epoch it believes in (KIP-320)
about: >-
  In 2.0 a follower finds the fork when it looks for it. One that has missed the changes of leadership does not look, and its
  fetches are served.
words: [log, high watermark, leader epoch, fencing]
scenes:
  - title: Two followers, one copies
    text: Three replicas, min.insync.replicas=1. b2 has copied old from b1; b3 has not.
    run: lesson-kip-320
    until: 3
  - title: Leadership goes to b3 and back
    text: b1 follows b3, cuts off old, copies new, and leads again in epoch 2. b2 has heard of none of this.
    run: lesson-kip-320
    from: 4
    until: 15
    predict:
      question: b3 has new as far as b1 knows. Now b2, in epoch 0, asks b1 for offset 1. What does the high watermark of b1 do?
      answer: >-
        It rises to 1. A fetch at offset 1 means "I have what is before it", and b1 does not ask which record that is.
      after: 16
      sees: hw(b1) = 1
  - title: It is counted for what it does not have
    run: lesson-kip-320
    from: 16
    until: 17
    predict:
      question: The high watermark of b2 is 1 as well. What do consumers read who ask b1, and later b2?
      answer: new at b1, and old at b2 once that leads. new was committed and is gone.
      after: 19
      sees: role(b2) = leader and hw(b2) = 1
  - title: The loss
    run: lesson-kip-320
    from: 18
    until: 19
  - title: The fix on the same schedule
    text: >-
      KIP-320: a fetch carries the leader epoch that its sender believes in, and a leader of another epoch refuses it. The
      follower hears of the new epoch first, and looks for the fork.
    run: lesson-kip-320
    against: {as: kip-320}
    from: 16
    until: 19
  - title: Break the fix
    text: >-
      Leader epochs tell leaderships apart, not lives of a broker. Later, the controller decides who joins the ISR, on a
      leader's proposal (KIP-497). The proposal says that b2 has everything; then b2 loses its disk and comes back.
    run: lesson-kip-903
    from: 4
    until: 9
    predict:
      question: The controller decides on the proposal {b1, b2}. Does anything in it tell that b2 has nothing any more?
      answer: No, and it is accepted. No leader epoch has changed. That is the next lesson, KIP-903.
      after: 10
      sees: b2 in isr and leo(b2) = 0 and leader_epoch = 0
exercises:
  - title: Carry a foreign record below the high watermark
    kind: schedule
    most: 17
    task: >-
      Complete the steps so that log-matching-below-hw breaks: two replicas have different records at one offset, and both
      take it for committed. b2 has copied old; it is to hear of no other epoch. At most 17 actions in all.
    start: |
      model: kafka
      generation: kip-279
      set: {replicas: 3, min_insync_replicas: 1, kills: 0, lossy_crashes: 0, fences: 0}
      steps:
        - produce: {to: b1, values: old}
        - fetch: b2
        - respond: b2
        - elect: b3
    musts:
      - ask: size(committed) = 0 and epoch(b2) = 0 and epoch(b1) > 0
        is: reachable
        hint: "The leader that b2 knows has not heard of another epoch itself: what is it to follow, and then to lead?"
      - ask: hw(leader) > 0 and epoch(leader) > 1
        is: reachable
        hint: In no later epoch is anything committed yet. Who is in the ISR, and what has the leader not heard of them?
      - claim: log-matching-below-hw
        is: violated
        hint: Which replica does not know yet that the offset of its record is taken for committed, and how would it hear of it?
      - claim: log-matching-below-hw
        is: holds
        under: {as: kip-320}
        hint: Use what KIP-320 refuses.
  - title: Refuse the right request
    kind: setting
    most: 1
    task: >-
      Under this setting log-matching-below-hw breaks, as in the lesson. Change one constant, so that it holds in all states.
    start: |
      model: kafka
      generation: kip-279
      set: {replicas: 3, min_insync_replicas: 1, records: 2, fences: 0, unfences: 0, lag_timeouts: 0,
            max_leader_epoch: 2, reply_hw: after, hw_waits_for_caught_up: off, elections: 2,
            shrink_bumps_leader_epoch: off, cache_trunc_on_noop: on, idle_stuck_stays: on,
            truncate_every_epoch_bump: on, register_epoch_on_election: on, expand_needs_leso: on}
      without: [Shrink]
      check: [log-matching-below-hw]
      limits: {states: 3000000}
    keep: [reply_hw, hw_waits_for_caught_up]
    musts:
      - claim: log-matching-below-hw
        is: holds
        hint: Which message of b2 does b1 take for what it is not?
