name: kip-966
place: 6
title: The last replica standing (KIP-966)
about: >-
  Up to 3.x the last member of the ISR may lead whatever became of its log, and those who have the record may not.
words: [ISR, min.insync.replicas, ELR, acknowledged]
scenes:
  - title: A record that everybody has
    text: Three replicas, min.insync.replicas=2.
    run: lesson-kip-966
    until: 7
  - title: The ISR shrinks to one, and that one loses power
    run: lesson-kip-966
    from: 8
    until: 12
    predict:
      question: b1 comes back with an empty log. Then b3 is back as well, with the record. Who leads?
      answer: b1. The ISR is {b1}, and nobody else may lead without an unclean election.
      after: 13
      sees: leader = b1 and leo(b1) = 0 and leo(b3) = 1
  - title: It leads
    run: lesson-kip-966
    from: 13
    until: 14
    predict:
      question: b1 learns that it leads. What do b2 and b3 do with the record?
      answer: They will cut it off, for it is not in the log of their leader. It was acknowledged.
      after: 15
      sees: role(b1) = leader and leo(b1) = 0 and leo(b2) = 1
  - title: The loss
    run: lesson-kip-966
    from: 15
    until: 15
  - title: The fix on the same schedule
    text: >-
      KIP-966: nothing is committed while the ISR is below min ISR, so whoever left it there still has all that is; the
      controller remembers them as eligible leader replicas (ELR). Who comes back after an unclean stop is taken out.
    run: lesson-kip-966
    against: {as: kip-966}
    from: 12
    until: 15
  - title: Break the fix
    text: >-
      min.insync.replicas=2 asks for two copies. b3 is away when the record is written, and two machines lose power before
      they have flushed it.
    run: lesson-two-power-failures
    until: 7
    predict:
      question: b2 has lost power; now b1 does. Whom can any election choose?
      answer: Nobody who has the record. No protocol brings back what two of two copies lost; only more copies, or flushing, would.
      after: 8
      sees: leo(b1) = 0 and leo(b2) = 0 and leo(b3) = 0
exercises:
  - title: Five more steps to the loss
    kind: schedule
    most: 13
    task: >-
      Before KIP-966: the record is in all three logs and committed, and the ISR has all. Complete the steps so that
      committed-on-leader breaks with one power failure, and not under KIP-966. At most 13 actions in all, 7 of them given.
    start: |
      model: kafka
      generation: kip-903
      set: {replicas: 3, min_insync_replicas: 2, lossy_crashes: 1, kills: 0, restart_before_fence: on}
      steps:
        - produce: {to: b1, values: a}
        - fetch: [b2, b3]
        - respond: [b2, b3]
        - fetch: [b2, b3]
    musts:
      - ask: isr = {b1}
        is: reachable
        hint: While others are in the ISR they may lead, and they have the record. How do they leave it?
      - ask: leo(b1) = 0 and size(committed) > 0
        is: reachable
        hint: b1 has the record to the end. What would take it?
      - claim: committed-on-leader
        is: violated
        hint: The record is gone from b1, and b1 does not know yet that it leads. What must happen to it?
      - claim: committed-on-leader
        is: holds
        under: {as: kip-966}
        hint: Use what KIP-966 keeps from leading.
  - title: Survive two power failures
    kind: setting
    most: 1
    task: >-
      Under this setting committed-somewhere breaks: two power failures take all copies of a committed record. Change one
      constant, so that it holds in all states; min_insync_replicas may be changed, too.
    start: |
      model: kafka
      generation: kip-966
      set: {replicas: 3, min_insync_replicas: 2, records: 1, lossy_crashes: 2, fences: 1, unfences: 0, lag_timeouts: 0,
            max_leader_epoch: 1, reply_hw: after, hw_waits_for_caught_up: off, shrink_bumps_leader_epoch: off}
      without: [Elect, ProposeShrink, Unfence]
      check: [committed-somewhere]
      limits: {states: 3000000}
    keep: [reply_hw, hw_waits_for_caught_up]
    free: [min_insync_replicas]
    musts:
      - claim: committed-somewhere
        is: holds
        hint: How many copies has a record when it is committed, and how many of them does a power failure leave?
