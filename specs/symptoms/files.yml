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
      This file lists the start offset of each leader epoch. Three known bugs leave the file incorrect. With KAFKA-10432, log recovery drops the entry for epoch 0. With KAFKA-16541, the file can still list an epoch whose records were lost in a power failure. The start offset of such an epoch is above the log end offset. With KAFKA-15608, the file can lack the current epoch after a replica moves between log directories.
      After a restart, it is normal for the file to omit the latest epoch if that epoch has no records.
    releases: The file exists since 0.11. The bug KAFKA-10432 affects 2.1.1 to 2.6.0.
    next: Check that the file lists the leader epoch of the log's first record batch. Also compare the file across replicas.
    see: [R13, R31, R28, epoch-cache-matches-log, KAFKA-16541]
