# The specs that mc list catalog and the explorer's start page show: one for each bug or lesson.
# Every other spec is a regression variant, such as the same scenario with the fix.
- name: start
  title: Starter specs
  specs: [kip-101-data-loss, kip-101-fixed, kip-966-data-loss, kip-966-fixed, lesson-happy-path]
- name: basics
  title: How replication works
  specs: [leo-and-high-watermark, commit-takes-two-fetches, produce-responses-by-acks, not-enough-replicas,
          lag-shrink-by-the-leader, isr-expansion-conditions, session-fence-by-the-controller, leader-election-order,
          truncation-offset, process-crash-keeps-page-cache, rolling-restart,
          lesson-kip-279, lesson-kip-320, lesson-kip-497, lesson-kip-903]
- name: settings
  title: Risks that depend on settings
  specs: [acks-one-lost-acks-all-kept, unclean-election-by-default-broken, jepsen-2013-broken, unflushed-writes-broken,
          lesson-two-power-failures, producer-retry-broken, kafka-20716-broken]
- name: findings
  title: Bugs found by mc
  specs: [reelected-leader-stale-offsets, late-metadata-update, min-isr-raised, min-isr-outage-progress-broken, hw-stall]
  series:
    - {suffix: -late-metadata, title: The bug of late-metadata-update in the scenario of another spec}
- name: truncation
  title: Bugs in truncation and leader epochs
  specs: [kafka-1211-broken, divergence-after-power-failure-broken, kafka-6361-broken, kafka-6880-broken, kafka-7164-broken,
          kafka-7414-broken, kafka-7415-broken, kafka-7897-broken, kafka-10432-broken, kafka-10706-broken,
          kafka-13141-broken, kafka-15510-broken, kafka-15608-broken, kafka-16541-broken, kubernetes-kafka-98-broken]
- name: isr
  title: Bugs in ISR changes and the high watermark
  specs: [kafka-1382-broken, kafka-2729-broken, kafka-4313-control, kafka-4485-broken, kafka-7128-broken, kafka-7152-broken,
          kafka-13091-broken, kafka-13790-broken, kafka-13916-broken, kafka-14010-broken, kafka-14139-broken,
          kafka-14154-broken, kafka-15021-broken, kafka-15109-broken, kafka-15221-broken, kafka-15353-broken,
          kafka-19996-broken]
- name: elections
  title: Bugs in elections, fencing and shutdown
  specs: [last-replica-standing-broken, kafka-6082-broken, kafka-13173-broken, kafka-14296-broken, kafka-16540-broken,
          kafka-18106-broken, kafka-19522-broken]
- name: fetchers
  title: Bugs in replica fetchers
  specs: [kafka-8012-broken, kafka-8346-broken, kafka-9338-broken, kafka-13207-broken, kafka-18723-broken, kafka-18991-broken]
- name: clients
  title: Bugs that affect producers and consumers
  specs: [latest-offset-goes-back-broken, kafka-725-broken, kafka-1148-broken, kafka-2960-broken, kafka-9807-broken,
          kafka-14372-broken, kafka-14704-broken]
- name: disks
  title: Bugs in log recovery, checkpoints and disks
  specs: [kafka-851-broken, kafka-6604-broken, kafka-10101-broken, kafka-10471-broken, kafka-10778-broken,
          kafka-13773-broken, kafka-16234-broken, kafka-21954-broken]
- name: retention
  title: Bugs in retention and the log start offset
  specs: [kafka-2143-broken, kafka-2477-broken, kafka-3978-broken, kafka-5634-broken, kafka-7104-broken, kafka-12996-broken]
- name: reassignment
  title: Bugs in partition reassignment
  specs: [kafka-1097-broken, kafka-5758-broken, kafka-9539-broken, kafka-15665-broken, kafka-16121-broken]
- name: tiered-storage
  title: Bugs in tiered storage
  specs: [kafka-15241-broken, kafka-16146-broken, kafka-16452-broken]
- name: ports
  title: Ports of Kafka's TLA+ specs
  specs: [ladder-truncate-to-hw, kip-101, kip-279, kip-320-first-try, kip-320, async-isr]
- name: examples
  title: Classic algorithms and puzzles
  specs: [die-hard, two-phase-commit, paxos, alternating-bit, dining-philosophers, ewd840, lamport-mutex, leader-in-a-ring,
          missionaries-and-cannibals, readers-and-writers, termination, transaction-commit]
