# The comparisons that the explorer's start page plays, and the rules by which a reader breaks them.
model: kafka

# The limits under which a reader injects faults. An exercise keeps the limits that it sets itself.
limits: {records: 2, process_crashes: 15, power_failures: 15, session_expirations: 15, session_recoveries: 15, planned_elections: 15}

# In an answer file, one fetch returns every record, so an exercise needs the same in the explorer.
exercise: {fetch_records: 2}

# These values replace the unlimited ones that only a script may have.
bounded: {lag_timeouts: 14}

# After the reader's step, the cluster takes these actions by itself, in rounds, until nothing changes.
# A metadata update arrives sooner than a session expires, and only a broker that is down is fenced.
when_down: [Fence]
automatic: [Learn, Fence, Learn, Lookup, AlterPartition, AlterPartitionAnswer, Respond, Fetch]

# Each step is an action of the model. The notes replace the model's titles below the two pictures.
# A caption stands above both pictures, so it must be true of both or name its version.
# After the last step, each side catches up by itself, from the caption "ending" to the picture "end".
tabs:
  - name: kip-101
    label: KIP-101 loss
    title: How Kafka lost a record, and how KIP-101 keeps it
    spec: lesson-kip-101
    against: kip-101
    sides:
      - {title: High-watermark truncation, subtitle: as in legacy mode}
      - {title: Leader epoch truncation, subtitle: as in epoch mode}
    start: Two versions of Kafka take the same steps. b1 is the leader, and b2 is in sync.
    hide: [min ISR, unflushed]
    note: >-
      This restart loses r1 only because the controller of that time left a restarted broker in the ISR
      (`unclean_restart_leaves_isr=off`). Legacy mode has today's controller, which removes that broker, so the table below
      loses r1 in two quick elections instead. The hints cover two crashes and one expired session. With those faults, no order
      of steps after step 4 loses r1 with KIP-101.
    challenge: To lose r1, make b2 delete it and then become the leader.
    challenge_from: 4
    faults: {process_crashes: "2", session_expirations: "1", session_recoveries: "1", lag_timeouts: "0"}
    hints:
      - {do: Kill b2, button: Crash b2, text: b2 does not know yet that r1 is committed. Crash it now.}
      - {do: Restart b2, button: Restart b2, text: "Restart b2 before its session expires, so that it stays in the ISR."}
      - {do: Learn b2, button: Let b2 follow b1, text: "Let b2 become a follower again, and watch its log."}
      - {do: Fence b1, button: Expire b1's session, text: "Expire b1's session before b2 fetches r1 again, so that the controller elects b2."}
      - {do: Learn b2, button: Let b2 lead, text: Let b2 learn that it is the leader.}
    limit: KIP-101 changes only how followers truncate. It does not stop a replica that has lost records from becoming the leader.
    steps:
      - {do: Produce b1 all, caption: A producer writes record r1 to the leader with acks=all.}
      - {do: Fetch b2, caption: The follower b2 asks the leader for new records. The response is in flight.}
      - {do: Respond b2, caption: "b2 copies r1. Both replicas have the record, but the leader does not know that yet."}
      - {do: Fetch b2, caption: "The next fetch commits r1, and the producer gets its ack. b2 does not know: its high watermark is still 0."}
      - {do: Kill b2, caption: b2 crashes before the new high watermark reaches it. Its log survives.}
      - {do: Restart b2, caption: "b2 restarts quickly, so it is still in the ISR and can be elected."}
      - do: Learn b2
        caption: b2 becomes a follower again, and must decide which of its records to keep.
        notes:
          - b2 truncates to its stale high watermark, 0, and so deletes r1.
          - b2 deletes nothing before it asks the leader where epoch 0 ends.
      - do: Fence b1
        caption: b1's session expires before b2 can fetch again. The controller elects b2 from the ISR.
        notes: [The elected leader does not have r1., "b2 never got to ask, so the elected leader still has r1."]
      - do: Learn b2
        caption: b2 takes over. Every replica must now match b2's log.
        notes: [The committed record is lost. b1 will truncate its copy., "b2 never truncated, so the committed record survives."]
      - {do: Unfence b1, caption: b1 reconnects to the controller.}
      - {do: Learn b1, caption: b1 becomes a follower of b2.}
    ending: Without KIP-101, b1 must delete r1 too. Unclean leader election, the default before 0.11, allows that.
    end:
      caption: Both replicas now have the leader's log.
      notes: [No broker has the committed record., Every broker has the committed record.]

  - name: kip-101-divergence
    lesson: kip-101
    label: KIP-101 divergence
    title: How two logs diverged, and how KIP-101 repairs them
    spec: divergence-after-power-failure-broken
    against: kip-101
    sides:
      - {title: High-watermark truncation, subtitle: as in legacy mode}
      - {title: Leader epoch truncation, subtitle: as in epoch mode}
    start: Two versions of Kafka take the same steps, with two replicas and min ISR 1.
    limit: KIP-101 changes only how followers truncate. It does not stop a replica that has lost records from becoming the leader.
    steps:
      - {do: Produce b1 all, caption: A producer writes record r1 to the leader with acks=all.}
      - {do: Fetch b2, caption: The follower b2 asks the leader for new records. The response is in flight.}
      - {do: Respond b2, caption: b2 copies r1. Neither broker has flushed the record to disk.}
      - {do: Fetch b2, caption: "The next fetch commits r1, and the producer gets its ack."}
      - {do: Respond b2, caption: b2 learns that r1 is committed. Both high watermarks are now 1.}
      - {do: LossyCrash b2, caption: "b2 loses power, and with it the unflushed record."}
      - {do: Kill b1, caption: b1 crashes too. Its log and its high watermark survive.}
      - {do: Fence b1, caption: "b1's session expires first, so b2 is the last member of the ISR."}
      - {do: Fence b2, caption: "b2's session expires, and the partition has no leader."}
      - {do: Restart b2, caption: "b2 restarts first, with an empty log. The controller elects it."}
      - do: Learn b2
        caption: b2 leads without r1. KIP-101 does not prevent this loss.
        notes: [The committed record is lost., The committed record is lost here too.]
      - {do: Produce b2 all, caption: "b2 commits a new record, r2, at the offset where b1 has r1."}
      - {do: Restart b1, caption: b1 restarts with r1 and high watermark 1.}
      - do: Learn b1
        caption: b1 becomes a follower of b2, and must decide which of its records to keep.
        notes:
          - b1 truncates to its high watermark, 1, and so keeps r1.
          - b1 must ask the leader where epoch 0 ends before it fetches.
      - do: Fetch b1
        caption: Only the leader epochs reveal that the two records at offset 0 differ.
        notes:
          - b1 fetches from offset 1, seems to be in sync and rejoins the ISR.
          - Epoch 0 ends at offset 0 on b2, so b1 deletes r1 and fetches r2.
      - do: Respond b1
        caption: KIP-101 makes the logs match again, but it cannot bring r1 back.
        notes: ["At offset 0, b1 has r1 and b2 has r2. Neither broker notices.", Both brokers have r2 at offset 0.]

  - name: kip-966
    label: KIP-966 loss
    title: How a power failure loses a record, and how KIP-966 keeps it
    spec: lesson-kip-966
    against: kip-966
    hide: [epochs, last known]
    sides:
      - {title: Without ELR, subtitle: as in epoch mode}
      - {title: With ELR, subtitle: "eligible leader replicas, as in elr mode"}
    start: Two versions of Kafka take the same steps, with three replicas and min ISR 2.
    note: >-
      The hints cover one power failure, three expired sessions and one reconnection. With those faults, no order of steps
      after step 7 loses r1 with ELR.
    challenge: To lose r1, leave one broker alone in the ISR and cut its power.
    challenge_from: 7
    faults: {session_expirations: "3", session_recoveries: "1", lag_timeouts: "0"}
    hints:
      - {do: Fence b2, button: Expire b2's session, text: "Expire b2's session, so that b2 leaves the ISR."}
      - {do: Fence b3, button: Expire b3's session, text: "Expire b3's session too, so that the ISR falls below min ISR."}
      - {do: LossyCrash b1, button: Cut b1's power, text: b1 has not flushed r1. Cut its power.}
      - {do: Fence b1, button: Expire b1's session, text: "Let b1's session expire, so that b1 can register again."}
      - {do: Restart b1, button: Restart b1, text: Restart b1 before another broker returns.}
      - {do: Learn b1, button: Update b1, text: Let b1 learn whether it is the leader.}
      - {do: Unfence b3, button: Reconnect b3, text: "Without ELR, r1 is lost. With ELR, the controller waits for b3. Reconnect b3."}
      - {do: Learn b3, button: Update b3, text: Let b3 learn the result of the election.}
    limit: With min ISR 2, KIP-966 protects committed records against only one crash or power failure.
    steps:
      - {do: Produce b1 all, caption: A producer writes record r1 to the leader with acks=all.}
      - {do: Fetch b2, caption: The follower b2 asks the leader for new records. The response is in flight.}
      - {do: Fetch b3, caption: The follower b3 does the same.}
      - {do: Respond b2, caption: b2 copies r1.}
      - {do: Respond b3, caption: "b3 copies r1. No broker has flushed the record to disk."}
      - {do: Fetch b2, caption: b2's next fetch tells the leader that b2 has r1.}
      - {do: Fetch b3, caption: "The whole ISR has r1, so the leader commits it and the producer gets its ack."}
      - do: Fence b2
        caption: b2's session expires, so the controller fences it and removes it from the ISR.
        notes: [b1 and b3 can still commit records without b2., "b2 could miss the next commit, so it does not enter the ELR."]
      - do: Fence b3
        caption: b3's session expires too. The ISR is now below min ISR.
        notes:
          - The controller forgets that b3 has every committed record.
          - Nothing can commit now, so b3 enters the ELR.
      - {do: Learn b1, caption: b1 learns that it is the last member of the ISR.}
      - {do: LossyCrash b1, caption: "b1 loses power, and with it the unflushed record. b2 and b3 still have r1."}
      - do: Fence b1
        caption: b1's session expires, and the partition has no leader.
        notes: ["The last ISR member stays in the ISR, whatever it has lost.", "The controller does not know of the loss yet, so b1 enters the ELR."]
      - do: Restart b1
        caption: b1 restarts with an empty log.
        notes:
          - b1 is the only ISR member, so the controller elects it.
          - b1 did not shut down cleanly, so the controller removes it from the ELR.
      - do: Unfence b3
        caption: b3 reconnects, and it still has r1.
        notes: ["b3 is not in the ISR, and b1 is already elected.", The controller elects b3 from the ELR.]
      - do: Learn b1
        caption: b1 learns the result of the election.
        notes: [b1 leads with an empty log., b1 follows b3.]
      - do: Learn b3
        caption: b3 learns the result too. Every replica must now match the leader's log.
        notes: [The committed record is lost. b2 and b3 will truncate their copies., "The leader came from the ELR, so the committed record survives."]
      - {do: Unfence b2, caption: b2 reconnects too.}
      - {do: Learn b2, caption: b2 learns who the leader is.}
    ending: The followers make their logs match that of the leader.
    end:
      caption: All three replicas now have the leader's log.
      notes: [No broker has the committed record., Every broker has the committed record.]
