name: kip-497
place: 5
title: Committing records while an ISR change is pending (KIP-497)
about: >-
  Since Kafka 2.7, a leader changes the ISR by sending an AlterPartition request (originally AlterIsr) to the
  controller. Until the response arrives, the leader cannot know whether the controller has the old ISR or the new ISR.
words: [ISR, high watermark, AlterPartition, maximal ISR]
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
  - title: The leader requests an ISR shrink
    text: >-
      The partition has two replicas and min.insync.replicas=1. b2 lags, so b1 asks the controller to remove b2 from the
      ISR. While the request is pending, b2 stays in the maximal ISR, which is the union of the current ISR and the requested ISR.
      The request carries the partition epoch, a version number that rises with every leader or ISR change. The controller
      rejects a request whose partition epoch is out of date.
    run: lesson-kip-497
    until: 2
    predict:
      question: Only b1 has record "a". When can b1 commit the record without b2?
      answer: >-
        b1 can commit the record once it learns that the controller accepted the shrink. Until then, the controller
        might still elect b2.
      after: 4
      sees: hw(b1) = 1 and isr = {b1}
  - title: The controller confirms the shrink
    run: lesson-kip-497
    from: 3
    until: 4
  - title: The leader requests an ISR expansion
    text: b2 catches up, and b1 asks the controller to add b2 to the ISR. b2 enters the maximal ISR immediately.
    run: lesson-kip-497
    from: 5
    until: 7
    predict:
      question: The ISR is still {b1}. If b1 appends record "b" now, does the high watermark advance?
      answer: >-
        No. The high watermark waits for every member of the maximal ISR, because the controller may already have added
        b2.
      after: 8
      sees: leo(b1) = 2 and hw(b1) = 1 and isr = {b1}
  - title: The controller and the leader have different ISRs
    text: >-
      The controller adds b2 to the ISR in step 9. From then on, the controller can elect b2, although b1 has not received the AlterPartition response. Electing b2 would be
      safe, because b2 has every committed record.
    run: lesson-kip-497
    from: 8
    until: 9
  - title: Without the maximal ISR, a record is lost
    text: >-
      This section starts a new trace and adds a deliberate bug to the protocol. With the bug, leader b1 commits records without b2 as soon as b1 asks the controller to remove b2 from the ISR.
      A committed record counts as lost as soon as a leader lacks it, because every follower must match the leader.
    run: lesson-kip-497-eager-shrink
    against: {set: {shrink_isr_before_confirmation: "off"}, labels: [with the bug, without the bug]}
    until: 4
  - title: What KIP-497 does not fix
    text: >-
      In this new trace, b1 asks the controller to add b2 to the ISR. While the request is in flight, b2 loses power and
      restarts with an empty log.
    run: lesson-kip-903
    from: 7
    until: 9
    predict:
      question: Can the controller tell from the AlterPartition request that b2 has restarted?
      answer: >-
        No. The request carries a leader epoch and a partition epoch, and b2's restart changed neither. The controller therefore adds b2 to the ISR. The KIP-903 lesson covers this bug.
      after: 10
      sees: b2 in isr and leo(b2) = 0 and leader_epoch = 0
exercises:
  - title: Predict the high watermark during a shrink
    kind: numbers
    task: >-
      b2 replicates one of three records, and b1 then removes b2 from the ISR. Fill in each blank
      with the high watermark (hw) that you expect b1 to have at that point.
    commands: [produce, replicate, shrink, alter-partition, answer]
    start: |
      model: kafka
      generation: kip-497
      set: {replicas: 2, min_insync_replicas: 1,
            shrink_bumps_leader_epoch: off, hw_waits_for_caught_up: off}
      steps:
        - produce: {to: b1, values: a}  # Leader b1 appends record "a".
        - replicate: {follower: b2, rounds: 2}  # b2 fetches twice, and receives both responses.
        - produce: {to: b1, values: b..c}  # b1 appends records "b" and "c".
        - shrink: b2  # b1 sends an AlterPartition request to remove b2 from the ISR.
          expect: {hw: {b1: __}}
        - alter-partition:  # The controller accepts the request.
          expect: {hw: {b1: __}}
        - answer:  # b1 receives the response.
          expect: {hw: {b1: __}}
    hints:
      4 hw b1: Which replicas are in the maximal ISR while the shrink is pending?
      5 hw b1: The controller has accepted the shrink. Has b1 received the response?
      6 hw b1: Which replicas must b1 wait for after the shrink is confirmed?
