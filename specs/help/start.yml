# The comparisons that the explorer's start page plays, and the rules by which a reader breaks them.
model: kafka

# The limits under which a reader injects faults. An exercise keeps the limits that it sets itself.
limits: {records: 2, kills: 15, lossy_crashes: 15, fences: 15, unfences: 15, elections: 15}

# These values replace the unlimited ones that only a script may have.
bounded: {lag_timeouts: 14}

# After the reader's step, the cluster takes these actions by itself, in rounds, until nothing changes.
when_down: [Fence]
automatic: [Learn, Lookup, AlterPartition, AlterPartitionAnswer, Respond, Fetch]

# Each step is an action of the model. The notes replace the model's titles below the two pictures.
tabs:
  - name: kip-101
    label: KIP-101
    title: How Kafka lost a record, and how KIP-101 keeps it
    spec: lesson-kip-101
    against: kip-101
    sides:
      - {title: High-watermark truncation, subtitle: before Kafka 0.11}
      - {title: Leader epoch truncation, subtitle: KIP-101}
    start: Two versions of Kafka take the same steps. b1 is the leader, and b2 is in sync.
    challenge: To lose r1, crash b2 and restart it before its session expires. Go on until b2 deletes r1. Then crash b1, and go on again.
    challenge_from: 4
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
        caption: b2 takes over. Every replica must now match b2's log, so b1's copy cannot help.
        notes: [The acknowledged record is lost. b1 will truncate its copy., "b2 never truncated, so the acknowledged record survives."]

  - name: kip-966
    label: KIP-966
    title: How a power cut loses a record, and how KIP-966 keeps it
    spec: lesson-kip-966
    against: kip-966
    hide: [epochs, last known]
    sides:
      - {title: Without ELR, subtitle: before KIP-966}
      - {title: With ELR, subtitle: "eligible leader replicas, KIP-966"}
    start: Two versions of Kafka take the same steps, with three replicas and min.insync.replicas=2.
    challenge: To lose r1, expire the sessions of b2 and b3. Then cut b1's power, expire its session, restart it and go on.
    challenge_from: 7
    steps:
      - {do: Produce b1 all, caption: A producer writes record r1 to the leader with acks=all.}
      - {do: Fetch b2, caption: The follower b2 asks the leader for new records. The response is in flight.}
      - {do: Fetch b3, caption: The follower b3 does the same.}
      - {do: Respond b2, caption: b2 copies r1.}
      - {do: Respond b3, caption: "b3 copies r1. No broker has flushed the record to disk."}
      - {do: Fetch b2, caption: b2's next fetch tells the leader that b2 has r1.}
      - {do: Fetch b3, caption: "The whole ISR has r1, so the leader commits it and the producer gets its ack."}
      - do: Fence b2
        caption: The controller loses contact with b2, fences it and removes it from the ISR.
        notes: [b1 and b3 can still commit records without b2., "b2 could miss the next commit, so it does not enter the ELR."]
      - do: Fence b3
        caption: b3 loses contact too. The ISR is now below min.insync.replicas, so nothing more can commit.
        notes:
          - The controller forgets that b3 has every committed record.
          - b3 cannot miss a commit, so it enters the ELR and stays electable.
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
        notes: [The acknowledged record is lost. b2 and b3 will truncate their copies., "The leader came from the ELR, so the acknowledged record survives."]
