name: words
place: 1
title: Replication basics
about: >-
  This lesson defines eight terms that the other lessons use. The lesson then follows one record through replication and
  a leader failover.
legend: >-
  The brokers are named b1, b2 and so on. In the diagrams, a@e0 is record "a", written in leader epoch 0. The vertical bar in each log marks that replica's high watermark (HW). LEO is
  the log end offset. The mark ▸ points to a replica that the last step changed, and × marks a record that the last step deleted. Each broker is labeled leader or follower
  according to its own metadata, which can be stale.
show:
  - {field: ISR, lane: controller}
scenes:
  - title: Eight terms
    words: [log, high watermark, ISR, leader epoch, min.insync.replicas, controller, session, fenced]
  - title: The followers replicate a record
    text: The partition has three replicas and min.insync.replicas=2. The producer uses acks=all.
    run: lesson-happy-path
    until: 5
    predict:
      question: All three logs contain the record. Is the record committed?
      answer: Not yet. The leader learns that a follower has the record only when that follower fetches from the next offset, which is 1.
      after: 5
      sees: hw(b1) = 0 and leo(b2) = 1 and leo(b3) = 1
  - title: The leader commits and acknowledges the record
    run: lesson-happy-path
    from: 6
    until: 7
    predict:
      question: >-
        b3's session expires, and then b1's session expires. Which broker becomes leader, and in which leader epoch?
      answer: b2 becomes leader in epoch 1. b2 is the only remaining ISR member, and its log contains the record.
      after: 10
      sees: leader = b2 and leader_epoch = 1 and leo(b2) = 1
  - title: The record survives a leader failover
    run: lesson-happy-path
    from: 8
    until: 10
  - title: Guarantees, faults and modes
    closing: true
    text: |
      mc checks three guarantees. Committed offsets are never lost. The high watermark never exceeds an ISR member's
      log end offset. Replicas never disagree below their high watermarks.

      A crash keeps a broker's unflushed records, and a power failure loses them. Sessions can also expire, and followers can lag.

      In legacy mode, followers truncate to their high watermark. In epoch mode, they truncate by leader epoch (KIP-101).
      In elr mode, the controller also tracks eligible leader replicas (KIP-966). `mc compare` shows which mode survives which faults.
