name: kip-101
place: 2
title: Truncating by leader epoch (KIP-101)
about: >-
  Before Kafka 0.11, a restarted follower truncates its log to its own high watermark, which can lose acknowledged
  records. After a power failure, it can also leave two replicas with different records.
  KIP-101 uses the leader epoch cache to find the truncation offset instead. mc's legacy mode has the old rule, and its
  epoch mode has the new one.
words: [high watermark, ISR, leader epoch, epoch cache, truncation, controller, session, fenced]
legend: >-
  The brokers are named b1, b2 and so on. In the diagrams, a@e0 is record "a", written in leader epoch 0. The vertical bar in each log marks that replica's high watermark (HW). LEO is
  the log end offset. An epoch cache entry such as 1:5 means that leader epoch 1 starts at offset 5. The mark ▸ points to a replica that the last step changed, and × marks a record that the last step deleted. Each broker is labeled leader or follower according to its own metadata, which can be
  stale.
show:
  - {field: epochs, label: "epoch cache (epoch:start offset)"}
  - {field: ISR, lane: controller}
scenes:
  - title: The leader commits a record
    text: >-
      The partition has two replicas and min.insync.replicas=2. A follower learns the high watermark from fetch
      responses, so the follower's high watermark lags behind the leader's.
    run: lesson-kip-101
    until: 4
  - title: The follower restarts
    text: b2 crashes and restarts before its session expires. A crash keeps b2's log, and the controller of that time leaves b2 in the ISR.
    run: lesson-kip-101
    from: 5
    until: 6
    predict:
      question: The controller now tells the restarted b2 to follow b1. What does b2's log contain afterward?
      answer: >-
        b2's log is empty. b2 truncates to its own high watermark, which is still 0, and so deletes the committed record "a".
      after: 7
      sees: leo(b2) = 0 and hw(b1) = 1
  - title: The follower truncates to its high watermark
    text: b2 deletes the committed record "a" from its log. The record is not lost yet, because b2 could fetch it from b1 again.
    run: lesson-kip-101
    from: 7
    until: 7
    predict:
      question: >-
        b1's session expires before b2 fetches. Which broker becomes leader, and does that broker have the record?
      answer: b2 becomes leader because it is still in the ISR. b2 does not have the record.
      after: 9
      sees: role(b2) = leader and leo(b2) = 0 and leo(b1) = 1
  - title: The record is lost
    text: >-
      A committed record counts as lost as soon as a leader lacks it, because every follower must match the leader.
    run: lesson-kip-101
    from: 8
    until: 9
  - title: The same steps with KIP-101
    text: >-
      With KIP-101, each replica keeps an epoch cache, which stores the start offset of each leader epoch. A follower
      truncates only after the leader has answered its OffsetsForLeaderEpoch request. In the run with KIP-101, b1's session expires before b2 sends that request. b2 therefore never truncates its log, and it keeps record "a".
    run: lesson-kip-101
    against: {as: kip-101, labels: [without KIP-101, with KIP-101]}
    from: 7
    until: 9
  - title: The OffsetsForLeaderEpoch exchange
    text: >-
      This section and the next two show a new trace with KIP-101. This time, leader b1 stays available after b2 restarts. b2 asks b1 for the end offset of epoch 0, the latest
      epoch in b2's leader epoch cache. Epoch 0 is still the current epoch, so b1 returns its log end offset, 1. b2 has
      no records to truncate. Current followers skip this request, and learn of a divergence from the Fetch response instead.
    run: lesson-kip-101-fixed
    from: 7
    until: 8
  - title: The new leader adds an entry to its epoch cache
    text: >-
      b1 appends record "b", but loses leadership before b2 replicates that record. The new leader b2 appends record "c" at
      the same offset and adds epoch 1 to its epoch cache.
    run: lesson-kip-101-fixed
    from: 9
    until: 14
    predict:
      question: >-
        b1 sends OffsetsForLeaderEpoch for epoch 0. Which offset does b2 return, and which record does b1 delete?
      answer: >-
        b2 returns offset 1, because epoch 1 starts at that offset in b2's epoch cache. b1 deletes the uncommitted
        record "b" and keeps the committed record "a".
      after: 15
      sees: leo(b1) = 1 and leo(b2) = 2
  - title: The old leader truncates only the uncommitted record
    text: >-
      b1 deletes record "b" and keeps the committed record "a", so KIP-101 works in this trace.
    run: lesson-kip-101-fixed
    from: 15
    until: 15
  - title: "The second scenario: both brokers fail"
    page: 12
    text: >-
      KIP-101 describes a second failure of high-watermark truncation. This new trace has min.insync.replicas=1 and no leader epochs.
      In steps 1 to 4, which are not shown, both replicas stored record m2 and the leader committed it. b2 has not flushed the record to disk.
    run: divergence-after-power-failure-broken
    from: 5
    until: 12
    predict:
      question: b1 restarts with record m2 and high watermark 1, and follows b2. Which records does b1 truncate?
      answer: >-
        None. b1's log ends at its high watermark, so b1 keeps m2 at offset 0, where the leader has m3.
      after: 14
      sees: role(b1) = follower and leo(b1) = 1 and leo(b2) = 1
  - title: The logs diverge
    page: 13
    text: >-
      A high watermark is only an offset, so it cannot reveal that two records differ. b1 fetches from offset 1 and
      rejoins the ISR. Consumers now read m3 at offset 0, but they would read m2 if b1 became the leader.
    run: divergence-after-power-failure-broken
    from: 13
    until: 16
  - title: Leader epochs remove the divergence
    page: 14
    text: >-
      With KIP-101, b1 first asks where epoch 0 ends. b2 has no record of that epoch and returns offset 0, so b1 replaces m2 with m3.
      That is the KIP's design; Kafka 0.11 to 2.0.0 returned no offset here, so the follower still truncated to its high watermark.
      In this trace, the logs match again. Record m2 is lost in both runs, because the new leader lost it in the power failure. The KIP-966 lesson covers that kind of loss.


      KIP-101 also leaves a weakness in truncation. The OffsetsForLeaderEpoch response contains an end offset, but does not say which leader epoch ends there. The KIP-279 lesson shows how this omission still lets two logs diverge.
    run: divergence-after-power-failure-broken
    against: {as: kip-101, labels: [without KIP-101, with KIP-101]}
    from: 14
    until: 16
  - title: The lemma that KIP-101 establishes
    closing: true
    text: >-
      Two replicas that know a leader epoch start it at the same offset, and have the same records before that offset.
      A follower can therefore find where its log diverges by comparing epochs, and never needs to truncate to its high watermark.


      This is the lemma EpochsStartAlike of the TLA+ module KafkaInductive, which also includes the fix of KIP-279.
      "mc prove KafkaReplication" shows that every step preserves the lemma, with three brokers and no bound on epochs or logs.
exercises:
  - title: Predict the follower's offsets
    kind: numbers
    task: >-
      The steps of this exercise write three records and restart follower b2. The brokers use the protocol from
      before KIP-101. Fill in each blank with the offset that you expect at that point. Here,
      "leo" is the log end offset, and "hw" is the high watermark.
    commands: [produce, fetch, replicate, kill, restart, learn]
    start: |
      model: kafka
      generation: hw-truncation
      set: {replicas: 2, min_insync_replicas: 2, restart_before_fence: on}
      steps:
        - produce: {to: b1, values: a..b}  # Leader b1 appends records "a" and "b".
        - replicate: {follower: b2, rounds: 2}  # b2 fetches twice, and receives both responses.
        - produce: {to: b1, values: last}  # b1 appends record "last".
        - replicate: b2  # b2 fetches, and receives the response.
        - fetch: b2  # b2 fetches again. The response has not arrived yet.
          expect: {hw: {b1: __, b2: __}}
        - kill: b2  # b2 crashes.
        - restart: b2  # b2 restarts.
          expect: {leo: {b2: __}}
        - learn: b2  # b2 learns from the controller that b1 is the leader, and starts to follow b1.
          expect: {leo: {b2: __}}
    hints:
      5 hw b1: The leader's high watermark is the smallest log end offset in the ISR, as reported by fetch requests.
      5 hw b2: A follower learns the high watermark from a fetch response, and the latest response has not arrived.
      7 leo b2: Only the broker process crashed. Does a crash lose records that are in the page cache?
      8 leo b2: Before KIP-101, which of its own offsets does a follower truncate to?
  - title: Lose a record without a failure
    kind: schedule
    most: 10
    task: >-
      Make the leader lack a committed record. Add at most 7 steps. You may move leadership with elections, but you may not use
      crashes, power failures, disk replacements, expired sessions or unclean elections.
    added: [unclean_elections, admin_unclean_elections, disk_replacements]
    offers: [Produce, Fetch, FetchEarly, Respond, Learn, Shrink, LagTimeout, Elect,
             AckCheck, Read, Poll, ListLatest, ProduceTimeout, Retry, WriteMarker, AbortHanging,
             ShutDown, Stop, Restart, Checkpoint, Retain, AskLatest, AskEarliest,
             DirFails, ReportDir, LoadFails, HalfAppend, PartitionFails, OtherFails, Depose, DeposedWrites,
             ChangeMinIsr, RemoveReplica, Reassign, ReassignOrdered]
    commands: [fetch, respond, elect, learn]
    start: |
      model: kafka
      generation: hw-truncation
      set: {replicas: 2, min_insync_replicas: 2, process_crashes: 0,
            session_expirations: 0, power_failures: 0, unclean_elections: 0,
            admin_unclean_elections: 0, disk_replacements: 0}
      steps:
        - produce: {to: b1, values: a, acks: all}
        - fetch: b2
        - respond: b2
    musts:
      - ask: size(committed) > 0
        is: reachable
        optional: true
        hint: The record is not committed yet. The leader commits it only after the follower fetches a second time.
      - claim: committed-on-leader
        is: violated
        hint: >-
          Every new leader still has the committed record. When does a replica truncate its log? Can that replica be
          elected before it fetches again?
