name: kip-903
place: 6
title: Broker epochs in ISR expansion (KIP-903)
about: >-
  Before Kafka 3.5, a follower can restart with an empty log while the request to add it to the ISR is in flight. The
  controller accepts the request, so a replica without the committed records joins the ISR.
words: [ISR, high watermark, AlterPartition, maximal ISR, broker epoch]
legend: >-
  The brokers are named b1, b2 and so on. In the diagrams, a@e0 is record "a", written in leader epoch 0. The vertical bar in each log marks that replica's high watermark (HW). LEO is
  the log end offset. The maximal ISR is the ISR plus any follower that the leader has asked to add.
  The diagrams show it only while an ISR change is pending. The mark ▸ points to a replica that the last step changed, and × marks a record that the last step deleted. Each broker is labeled leader or
  follower according to its own metadata, which can be stale.
show:
  - {field: ISR}
  - {field: maximal ISR}
  - {field: pending, label: pending ISR change}
  - {field: AlterPartition, label: AlterPartition in flight}
scenes:
  - title: The follower leaves the ISR
    text: >-
      The partition has two replicas and min.insync.replicas=1. b2's session expires, so b1 becomes the only ISR member
      and commits record "a" on its own.
    run: lesson-kip-903
    until: 5
  - title: The follower loses power during ISR expansion
    text: >-
      b2 reconnects and fetches from offset 1, which shows that b2 has caught up. b1 asks the controller to add b2 to
      the ISR. Then b2 loses power.
    run: lesson-kip-903
    from: 6
    until: 9
    predict:
      question: The AlterPartition request is still in flight. Will the controller accept it?
      answer: Yes. b2 has restarted, but the controller cannot see that from the request. b2 joins the ISR with an empty log.
      after: 10
      sees: b2 in isr and leo(b2) = 0
  - title: An ISR member has an empty log
    run: lesson-kip-903
    from: 10
    until: 10
    predict:
      question: >-
        b1's session expires before b2 fetches again. Which broker becomes leader, and what happens to the record?
      answer: b2 becomes leader without the record. Only b1 still has the record, and b1 will delete that copy on becoming a follower of b2.
      after: 12
      sees: role(b2) = leader and leo(b2) = 0 and leo(b1) = 1
  - title: The record is lost
    text: >-
      A committed record counts as lost as soon as a leader lacks it, because every follower must match the leader.
    run: lesson-kip-903
    from: 11
    until: 12
  - title: The same steps with KIP-903
    text: >-
      A broker gets a new broker epoch each time it registers. With KIP-903, the follower sends its broker epoch in each
      fetch request, and the leader copies that epoch into AlterPartition. The controller rejects a request that
      contains a stale broker epoch. Both runs have the fix of KAFKA-18106, which removes a broker from the ISR after an
      unclean restart. Without that fix, the same faults can still lose a record with other timing.
    run: lesson-kip-903
    against: {as: kip-903, labels: [without KIP-903, with KIP-903]}
    from: 10
    until: 12
  - title: What KIP-903 does not fix
    text: >-
      Before KIP-966, the ISR is never empty, so its last member stays in the ISR even after failing. This section shows a new trace with three replicas. In steps 1 to 9, all three received record "a", and leader b1 committed it. Leader b1 now becomes the last ISR member and loses power before it has flushed the record.
    run: lesson-kip-966
    from: 10
    until: 14
    predict:
      question: b1 has lost the record, but b2 and b3 still have it. Which broker can be elected after b1 restarts?
      answer: Only b1 can be elected, because the ISR is {b1}. The KIP-966 lesson covers this bug.
      after: 15
      sees: leader = b1 and leo(b1) = 0 and leo(b2) = 1
exercises:
  - title: Make the controller reject the ISR expansion
    kind: setting
    most: 2
    task: >-
      In this exercise, a follower can join the ISR with an empty log and become leader. The new
      leader then lacks a committed record, which violates the guarantee "Committed offsets are never lost". Change one or two
      constants so that the guarantee holds in every state.
    start: |
      model: kafka
      generation: kip-497
      set: {replicas: 2, min_insync_replicas: 1, records: 1,
            power_failures: 1, session_expirations: 2,
            session_recoveries: 2, lag_timeouts: 1, max_leader_epoch: 1,
            fetch_response_hw: after, hw_waits_for_caught_up: off,
            shrink_bumps_leader_epoch: off, ignore_hw_on_divergence: on,
            reapply_same_partition_epoch: off}
      without: [Elect, "LossyCrash b1"]
      check: [committed-on-leader]
      limits: {states: 3000000}
    offers: [min_insync_replicas, isr_join_needs_unfenced_broker, isr_join_checks_broker_epoch, fsync_each_write]
    musts:
      - claim: committed-on-leader
        is: holds
        hint: >-
          How can the controller detect that the joining replica is fenced or has restarted? Alternatively, what would
          make the record survive a power failure?
      - ask: size(committed) > 0
        is: reachable
        hint: The cluster must still be able to commit a record. How many in-sync replicas does a write need?
  - title: Lose a record despite KIP-903
    kind: schedule
    most: 8
    task: >-
      Make the leader lack a committed record, with KIP-903 and min.insync.replicas=1. Add at most 6 steps,
      without process crashes, and without planned or unclean elections.
    added: [unclean_elections, admin_unclean_elections]
    offers: [Produce, Fetch, FetchEarly, Respond, Learn, ProposeShrink, LagTimeout,
             AlterPartition, LateAlterPartition, AlterPartitionAnswer,
             AckCheck, Read, Poll, ListLatest, ProduceTimeout, Retry, WriteMarker, AbortHanging,
             ShutDown, Stop, Restart, Checkpoint, Flush, DeleteRecords, Retain, AskLatest, AskEarliest,
             Fence, Unfence, LossyCrash, PartialCrash, LoadingCrash, LoseAnswer, Resend, PartitionFails,
             ReplaceDisk, DirFails, LoadFails, HalfAppend, RemoveReplica, Reassign, ReassignOrdered]
    commands: [learn, fence, unfence, power-failure, restart]
    start: |
      model: kafka
      generation: kip-903
      set: {replicas: 2, min_insync_replicas: 1, process_crashes: 0,
            planned_elections: 0, unclean_elections: 0,
            admin_unclean_elections: 0}
      steps:
        - produce: {to: b1, values: a}
        - fence: b2
    musts:
      - ask: size(committed) > 0
        is: reachable
        optional: true
        hint: The record is not committed yet. Check whether b1 has learned that b2 left the ISR.
      - ask: size(committed) > 0 and leo(b1) = 0
        is: reachable
        optional: true
        hint: b1 still has the record. Which fault destroys unflushed records?
      - claim: committed-on-leader
        is: violated
        hint: >-
          b1's log is now empty. To finish the exercise, make b1 the leader again. What must happen before the controller
          can elect b1?
