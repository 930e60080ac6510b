kind: file
entries:
  - name: leader-epoch-checkpoint
    words:
      - leader-epoch-checkpoint
      - leader-epoch-checkpoint lacks epoch 0
      - leader-epoch-checkpoint start above the log's end
      - leader-epoch-checkpoint ends before the current epoch
    by: a broker's log directory
    is: depends
    means: >-
      This file lists the start offset of each leader epoch. Epoch 0 can be missing because log recovery dropped it
      (KAFKA-10432). After a power failure, the file can still list an epoch whose records were lost (KAFKA-16541). You can recognize such an entry because its start offset is above the log end offset. The current epoch can be missing after a replica moves between log directories (KAFKA-15608).
      After a restart, it is normal for the file to omit the latest epoch if that epoch has no records.
    releases: since 0.11; KAFKA-10432 affects 2.1.1 to 2.6.0
    next: Check that the file lists the leader epoch of the log's first record batch. Also compare the file across replicas.
    see: [R13, R31, R28, epoch-cache-matches-log, KAFKA-16541]
