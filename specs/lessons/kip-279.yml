name: kip-279
place: 3
title: Log divergence after quick leader changes (KIP-279)
about: >-
  In Kafka 0.11 and 1.x, the OffsetsForLeaderEpoch response contains an offset but no epoch. After two quick leader
  changes, a follower can therefore keep records that the leader does not have.
words: [leader epoch, epoch cache, truncation, divergence]
legend: >-
  The brokers are named b1, b2 and so on. In the diagrams, a@e0 is record "a", written in leader epoch 0. The vertical bar in each log marks that replica's high watermark (HW). LEO is
  the log end offset. An epoch cache entry such as 1:5 means that leader epoch 1 starts at offset 5. The mark ▸ points to a replica that the last step changed, and × marks a record that the last step deleted. Each broker is labeled leader or follower according to its own metadata, which can be
  stale.
show:
  - {field: epochs, label: "epoch cache (epoch:start offset)"}
  - {field: ISR, lane: controller}
scenes:
  - title: b2 becomes leader
    text: >-
      b1 has records "a" and "b". b2 is in the ISR and has only record "a". The controller elects b2, which then appends
      record "x".
    run: lesson-kip-279
    until: 7
  - title: b1 is re-elected before it learns that b2 was leader
    run: lesson-kip-279
    from: 8
    until: 11
    predict:
      question: >-
        b2 asks leader b1 for the end offset of epoch 1. b1's epoch cache has only epochs 0 and 2, so b1 returns the
        offset at which epoch 2 starts. Which records does b2 keep?
      answer: >-
        b2 keeps records "a" and "x", because b1 returns offset 2 and b2's log already ends there. The logs still differ at
        offset 1, where b2 has record "x" and b1 has record "b".
      after: 12
      sees: leo(b2) = 2 and leo(b1) = 3 and not truncating(b2)
  - title: The divergence goes undetected
    run: lesson-kip-279
    from: 12
    until: 14
    predict:
      question: b2 now fetches from offset 3. Which records does b1 commit, and what happens if b2 then becomes leader?
      answer: >-
        b1 commits all three of its records, although b2 never received record "b". When b2 becomes leader, record "b" is
        lost.
      after: 17
      sees: role(b2) = leader and hw(b1) = 3 and leo(b2) = 3
  - title: The record is lost
    text: >-
      A committed record counts as lost as soon as a leader lacks it, because every follower must match the leader.
    run: lesson-kip-279
    from: 15
    until: 17
  - title: The same steps with KIP-279
    text: >-
      With KIP-279, a leader that receives an OffsetsForLeaderEpoch request looks for the requested epoch in its epoch cache. If the requested epoch is missing, the leader uses the closest earlier epoch. The leader returns the epoch that it used, together with that epoch's end offset. The follower looks up where the returned epoch ends in its own log. The follower now has two end offsets for that epoch, its own and the leader's, and truncates to the lower one. If the returned epoch is not in the follower's epoch
      cache, the follower repeats the request with an earlier epoch. In this example, epoch 0 ends at offset 2 on b1 but at
      offset 1 on b2, so b2 truncates to offset 1. Both runs have the fixes of KAFKA-7415 and KAFKA-7786. Without those
      fixes, the same elections can still lose a record with other timing.
    run: lesson-kip-279
    against: {as: kip-279, labels: [without KIP-279, with KIP-279]}
    from: 12
    until: 17
  - title: What KIP-279 does not fix
    text: >-
      A follower checks for divergence only when it learns of a leader change. This section shows the end of a new trace with three replicas. In steps 1 to 10, b2 replicated record "old" from b1. Leadership then moved to b3, and b1 replaced that record with b3's record "new". Leadership now returns to b1. b2 misses both leader changes and stays in epoch 0. Before KIP-320, fetch requests do not contain the leader epoch, so the
      leader cannot tell that b2 is out of date.
    run: lesson-kip-320
    from: 11
    until: 15
    predict:
      question: >-
        At offset 0, b2 has record "old" and b1 has record "new". What does b1 conclude when b2 fetches from offset 1?
      answer: >-
        b1 wrongly concludes that b2 has record "new", and advances its high watermark to 1. The KIP-320 lesson covers
        this bug.
      after: 16
      sees: hw(b1) = 1 and epoch(b2) = 0 and epoch(b1) = 2
exercises:
  - title: Prevent the divergence
    kind: setting
    most: 1
    task: >-
      In this exercise, the leader can wrongly believe that a follower has the leader's records.
      The invariant remote-prefix-matches is then violated. Change one constant so that the invariant holds in every
      state.
    start: |
      model: kafka
      generation: kip-320
      set: {replicas: 2, min_insync_replicas: 1, records: 3,
            session_expirations: 3, session_recoveries: 3, lag_timeouts: 0,
            max_leader_epoch: 3, unclean_elections: 3,
            fetch_response_hw: after, hw_waits_for_caught_up: off,
            always_truncate_epoch_cache: on, truncation: epoch-offset}
      without: [Shrink]
      check: [remote-prefix-matches]
      limits: {states: 3000000}
    offers: [truncation, fence_fetch, strict_min_isr_hw]
    musts:
      - claim: remote-prefix-matches
        is: holds
        hint: >-
          What does a follower learn about the leader's log before truncating? Is that information enough to find the
          offset where the logs diverge?
  - title: Predict the truncation offset
    kind: numbers
    task: >-
      Leadership moves from b1 to b2 and back to b1, with the KIP-279 fix enabled. Fill in each
      blank with the offset that you expect at that point. Here, "leo" is the log end offset.
    commands: [produce, replicate, elect, learn, lookup]
    start: |
      model: kafka
      generation: kip-279
      set: {replicas: 2, min_insync_replicas: 2}
      steps:
        - produce: {to: b1, values: a}  # Leader b1 appends record "a".
        - replicate: {follower: b2, rounds: 1}  # b2 fetches, and receives the response.
        - produce: {to: b1, values: b..d}  # b1 appends records "b", "c" and "d".
        - elect: b2  # The controller elects b2.
        - learn: b2  # b2 learns that it is the leader.
        - produce: {to: b2, values: x..y}  # b2 appends records "x" and "y".
          expect: {leo: {b1: __, b2: __}}
        - elect: b1  # The controller elects b1.
        - learn: b1  # b1 learns of its new leader epoch.
        - produce: {to: b1, values: e}  # b1 appends record "e".
        - learn: b2  # b2 learns that b1 is the leader, and starts to follow b1.
          expect: {leo: {b2: __}}
        - lookup: b2  # b2 sends OffsetsForLeaderEpoch, and acts on the response.
          expect: {leo: {b2: __}}
    hints:
      6 leo b1: Count the records written to b1. b1 has not yet learned that b2 is the leader.
      6 leo b2: Count the records that b2 replicated and the records that b2 appended as leader.
      10 leo b2: With KIP-279, does a follower truncate before it sends OffsetsForLeaderEpoch?
      11 leo b2: >-
        The OffsetsForLeaderEpoch response contains an epoch and the offset where that epoch ends in b1's log. Where
        does the same epoch end in b2's log?
