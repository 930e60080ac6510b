# The known risks. mc assess attributes a counterexample to the first risk in this file
# that has the violated property and whose fix removes the counterexample.
#
# property:  the property to check; the risk has this property's impact
# needs:     conditions on the constants and on the faults of the counterexample
# otherwise: constants that satisfy needs when two releases are compared
# apart:     the fix; searches go on with it, so that this risk does not hide others
# fix:       a fix that serves only to identify the cause; an empty value restores the default
# bug:       a defect in Kafka; releases that already have the fix are not affected
# refs:      tickets; a bug has those of its constant in model/kafka/internal/catalog by default
# switch:    the constant that a fixed release changes, if it is not the key of apart
# scenarios: actions, and macros from configuration.yml, that lead to the risk. mc skips
#            disabled steps, takes the first enabled step of "A | B", and then searches on.
# set:       constants added to the user's configuration for the scenarios
# probes:    fault bounds to search, as an alternative to scenarios
# behind:    risks that make this one redundant when they are found
# likely:    always (no race is needed), often (the default), window, rare; model-labelled
# remedies:  settings or proposed fixes; mc checks each one against the counterexample. List one of the
#            recommended settings (configuration.yml) only if the risk returns with more faults.
#            An optional remedy goes beyond the recommended configuration, so it does not make
#            a loss avoidable. Kafka's documentation advises against forced flushes.
# evidence:  where the loss was reproduced: cluster, classes, or model (the default for a bug).
#            docs/findings.md and brokers/cluster/README.md describe the tests.
- name: no-redundancy
  title: With replication.factor=1, a power failure or a lost disk loses acknowledged records
  property: acked-all-never-lost
  needs: [replicas=1, power_failures or disk_replacements]
  likely: always
  fix: {power_failures: "0", disk_replacements: "0"}
  scenarios:
    - write, LossyCrash b1 | ReplaceDisk b1, reboot b1
  story: >-
    The partition has a single copy of each record. No other broker can restore a lost record.
  remedies:
    - {set: {fsync_each_write: "on"}, optional: true, name: log.flush.interval.messages=1, says: "flushing every batch lowers throughput"}

- name: unclean-election
  title: Unclean leader election loses acknowledged records
  property: acked-all-never-lost
  apart: {unclean_elections: "0"}
  refs: [R33, R40, KIP-106]
  spec: unclean-election-by-default-broken
  needs: [unclean_elections, unclean_setting_ignored=off]
  otherwise: {unclean_elections: "1"}
  scenarios:
    - lag b2, write-without-b2, leave-b2
    - bounce b2, write-without-b2, leave-b2
    - write, LossyCrash b2 | ReplaceDisk b2, Fence b2, Restart b2, leave-b2
    - drop b2, write-without-b2, leave-b2, Stop b2 | Unfence b2 | Kill b2, Restart b2, ElectUnclean, Learn b2
  story: >-
    All ISR members are unavailable, so the controller elects a replica outside the ISR. The new leader never received
    the latest records. The other replicas truncate those records when they become followers.
  shows:
    - "the metric UncleanLeaderElectionsPerSec rises above 0"
    - "consumers see the latest offset decrease"
    - "a follower logs 'Truncating to offset N' with N below its high watermark. Some releases do not warn about this truncation (KAFKA-19474)"

- name: admin-unclean-election
  title: An admin-requested unclean election loses acknowledged records
  property: acked-all-never-lost
  needs: [admin_unclean_elections]
  apart: {admin_unclean_elections: "0"}
  scenarios:
    - lag b2, write-without-b2, leave-b2
    - bounce b2, write-without-b2, leave-b2
    - drop b2, write-without-b2, leave-b2, Stop b2 | Unfence b2 | Kill b2, Restart b2, ElectUnclean, Learn b2
  story: >-
    The partition is offline, and an operator requests an unclean election. The new leader never received the latest
    records. The request overrides unclean.leader.election.enable=false.

- name: back-before-it-was-fenced
  title: A restarted broker stays in the ISR although it has lost records
  property: acked-all-never-lost
  likely: window
  refs: [R25, KAFKA-18106, KAFKA-18635]
  spec: kafka-18106-broken
  bug: true
  needs: [power_failures or disk_replacements, "replicas>1"]
  scenarios:
    - write, LossyCrash b1 | ReplaceDisk b1, Restart b1, Learn b1
  story: >-
    A broker loses unflushed records in a power failure. The broker's session expires, but the controller does not fence the broker immediately. Before it is fenced, the broker restarts and registers again. The broker therefore stays in the ISR, and becomes leader although it
    lacks an acknowledged record.
  shows:
    - "the controller accepts a restarted broker's registration without fencing the broker first. If the controller instead rejects the registration (DUPLICATE_BROKER_REGISTRATION), the bug did not occur"
  apart: {unclean_restart_leaves_isr: "on"}
  remedies:
    - {set: {fsync_each_write: "on"}, optional: true, name: log.flush.interval.messages=1, says: "flushing every batch lowers throughput"}

- name: truncation-to-high-watermark
  title: A follower truncates its log to an outdated high watermark and then becomes leader
  property: acked-all-never-lost
  bug: true
  likely: window
  apart: {truncation: epoch-offset}
  refs: [KIP-101, KAFKA-1211]
  spec: kip-101-data-loss
  needs: [truncation=high-watermark]
  scenarios:
    - Produce b1 all, fetch b3, Fetch b3, sync b2, sync-rest, Fence b1 | Elect b2 | ShutDown b1, Learn b3,
      Fence b2 | Elect b3 | ShutDown b2, Learn b3
    - Produce b1 all, fetch b2, Fetch b2, sync b3, sync-rest, Elect b2, Elect b1, Learn b2, Elect b2 | Fence b1, Learn b2
  story: >-
    A follower's high watermark lags behind the leader's. After a restart or a leader change, the follower truncates to
    that high watermark and deletes an acknowledged record. If that follower becomes leader, the record is lost.

- name: two-leaders-commit-different-records
  title: The leader counts a follower as caught up although their logs have diverged
  property: acked-all-never-lost
  set: {records: "2"}
  apart: {ignore_diverging_fetch_offset: "on"}
  refs: [R14, KAFKA-13141]
  spec: kafka-13141-broken
  bug: true
  scenarios:
    - Produce b1 all, fetch b3, Fence b1 | Elect b2, Learn b2, Learn b3, Produce b2 all, Fetch b3, sync b1, sync-rest,
      Fence b2 | Elect b3, Learn b3
  story: >-
    After a leader change, a follower and the new leader have different records at the same offset. The leader counts
    the follower's fetch offset as progress and advances the high watermark. The leader acknowledges a record that the
    follower lacks, and the next leader change loses that record.
  shows:
    - "a follower truncates below its high watermark; two consumers read different records at the same offset"

- name: cut-by-a-fetcher-that-has-left
  title: A broker becomes leader, but its old fetcher thread still truncates its log
  set: {records: "2"}
  property: acked-all-never-lost
  likely: rare
  apart: {fetcher_truncates_removed_partition: "off"}
  spec: kafka-13207-search-broken
  bug: true
  scenarios:
    - Produce b1 all, Elect b2, Learn b1, Learn b2, Fetch b1, Elect b1 | Fence b2, Learn b1, sync b2, sync b3, write,
      Respond b1
  story: >-
    A follower's fetcher thread receives a response with a diverging epoch. Before the thread truncates, the broker
    becomes leader and acknowledges new records. The thread then applies the stale response and truncates those records.
  shows:
    - "a broker logs 'Truncating partition ...' just after becoming leader of that partition"

- name: recovery-forgets-an-epoch
  title: A follower truncates too far because a log recovery bug left its leader epoch cache incomplete
  property: acked-all-never-lost
  apart: {recovery_keeps_epoch_zero: "on"}
  refs: [R13, KAFKA-10432]
  spec: kafka-10432-broken
  bug: true
  needs: [power_failures]
  scenarios:
    - Produce b1 all, fetch b2, Fence b2, Learn b1, sync b3, sync-rest, Fetch b2, LossyCrash b2,
      Restart b2, Learn b2, Respond b2, Fence b1 | Elect b2, Learn b2
  story: >-
    Every batch is flushed, so the log survives a power failure. However, log recovery rebuilds the leader epoch cache
    without epoch 0. The broker then reports too low an end offset for that epoch, and a follower truncates acknowledged
    records.
  shows:
    - "leader-epoch-checkpoint has no entry for epoch 0 after an unclean shutdown"

- name: reelected-leader-keeps-beliefs
  title: A re-elected leader relies on outdated follower offsets
  property: acked-all-never-lost
  likely: rare
  apart: {reelection_resets_follower_state: "on"}
  spec: reelected-leader-stale-offsets
  evidence: cluster
  evidence_note: Kafka 4.0.0, 4.3.1 and 4.4.0
  bug: true
  scenarios:
    - write-without-b2, Elect b2, Learn b2, sync b3, Elect b1, Learn b1, sync b2, Elect b3, Learn b3
    - write-without-b2, Elect b2, Learn b2, sync b3, Fence b2 | ShutDown b2 | Elect b1, Learn b1, sync b2,
      Elect b3 | Fence b1 | ShutDown b1, Learn b3
  story: >-
    A broker pauses while leadership moves away from it and back. A pause of two seconds can be enough. Meanwhile, a
    follower truncates its log. The re-elected leader still uses that follower's old offset and commits a record that
    the follower no longer has. If that follower becomes leader, the record is lost.
  shows:
    - "broker N logs 'starts at leader epoch E ... Previous leader Some(N) and previous leader epoch was E-2'"
    - "a follower then logs 'Truncating to offset N' with N below its high watermark. Some releases do not warn about this truncation (KAFKA-19474)"
  remedies:
    - {set: {reelection_resets_follower_state: "on"}, name: a broker that forgets, proposed: true, says: "a re-elected leader should discard the follower offsets that it remembers. Until Kafka does so, avoid moving leadership back to an unresponsive broker"}

- name: expansion-forgotten
  title: The leader stops waiting for a follower that joins the ISR
  property: acked-all-never-lost
  likely: rare
  apart: {reapply_same_partition_epoch: "off"}
  spec: late-metadata-update
  evidence: classes
  evidence_note: 4.0.0 to 4.4.0; clusters hit the race but lost no data
  bug: true
  scenarios:
    - ProposeShrink b1 b2, confirm, Produce b1 all, Fetch b2, SendExpand b1, Learn b1, sync b3, sync-rest,
      AlterPartition b1, Elect b2 | Fence b1 | ShutDown b1, Learn b2
    - lag b2+b3, Learn b2, Learn b3, Fetch b3, confirm, Produce b1 all, Fetch b2, SendExpand b1, Learn b1, sync b3,
      sync-rest, AlterPartition b1, Elect b2 | Fence b1 | ShutDown b1, Learn b2
  story: >-
    A leader learns of each ISR change twice: from the AlterPartition response and from the metadata log. Between those
    two updates, the leader asks the controller to add a follower to the ISR. The second update clears the leader's
    pending ISR change, but the controller still accepts the request. The leader commits a record without waiting for the joining
    replica. If that replica becomes leader, the record is lost.
  shows:
    - "the leader logs 'Ignoring failed ISR update' although the ISR changed. This race has been seen in real clusters, but data loss from it has not"
  remedies:
    - {set: {reapply_same_partition_epoch: "off"}, name: keep the pending ISR change, proposed: true, says: the leader should ignore a metadata update that it has already applied}

- name: min-isr-raised
  title: Raising min.insync.replicas lets a stale replica become leader
  property: acked-all-never-lost
  bug: true
  likely: rare
  apart: {fence_min_isr_change: "on"}
  spec: min-isr-raised
  evidence: cluster
  evidence_note: Kafka 4.0.0 and 4.4.0
  needs: [elr=on, min_isr_changes]
  scenarios:
    - evict-rest, ChangeMinIsr 3 | ChangeMinIsr 2, Produce b1 all, sync b3, ProposeShrink b1 b2, confirm, drop b3,
      drop b1, Learn b2
    - ChangeMinIsr 5 | ChangeMinIsr 4, write-without-b2, ProposeShrink b1 b2, confirm, leave-b2
  story: >-
    The controller uses the new min.insync.replicas to choose the eligible leader replicas (ELR). The leader has not
    seen the change yet, and still commits records under the old value. A replica that lacks an acknowledged record
    joins the ELR and becomes leader.
  remedies:
    - {set: {fence_min_isr_change: "on"}, name: fence the change, proposed: true, says: the controller should increase the partition epoch when min.insync.replicas changes}

- name: expansion-on-stale-high-watermark
  title: A follower that lacks committed records joins the ISR right after a leader change
  property: acked-all-never-lost
  bug: true
  likely: rare
  apart: {isr_join_needs_epoch_start: "on"}
  spec: kafka-7128-broken
  scenarios:
    - lag b2, Produce b1 all, fetch b3, FetchEarly b3 | Fetch b3, sync-rest, Elect b3, Learn b3, Learn b2, Lookup b2,
      Fetch b2, Elect b2, Learn b2
  story: >-
    A new leader's high watermark can be lower than the previous leader's. A follower that reaches the lower high
    watermark joins the ISR although it lacks an acknowledged record. That follower then becomes leader.

- name: stale-fetch-response
  title: A delayed Fetch response makes a follower truncate committed records
  property: committed-on-leader
  set: {acks: all}
  bug: true
  likely: rare
  apart: {drop_stale_fetches: "on"}
  spec: kafka-18991-search-broken
  scenarios:
    - Produce b1 all, Elect b2, Learn b1, Learn b2, Fetch b1, Elect b1, Learn b1, sync b2, sync b3, sync-rest, Elect b2,
      Learn b1, Respond b1, Elect b1 | Fence b2, Learn b1
  story: >-
    A Fetch response stays in flight while leadership moves away and back. The follower applies the stale response and
    truncates a record that was committed in the meantime.

- name: expansion-after-reboot
  title: A follower loses its log while the request to add it to the ISR is in flight
  property: acked-all-never-lost
  bug: true
  likely: rare
  apart: {isr_join_checks_broker_epoch: "on"}
  refs: [KAFKA-14139, KIP-903]
  spec: kafka-14139-broken
  needs: [power_failures or disk_replacements]
  scenarios:
    - lag b2, write-without-b2, Learn b2, fetch b2, Fetch b2, LossyCrash b2 | ReplaceDisk b2, Fence b2, Restart b2,
      AlterPartition b1, Elect b2 | Fence b1, Learn b2
  story: >-
    The leader asks the controller to add a follower to the ISR. The follower restarts without its records before the
    request arrives. The controller accepts the request and later elects the follower.
  remedies:
    - {set: {fsync_each_write: "on"}, optional: true, name: log.flush.interval.messages=1, says: "flushing every batch lowers throughput"}

- name: expansion-with-new-broker-epoch
  title: A follower restarts and loses records just before the leader asks to add it to the ISR
  property: acked-all-never-lost
  bug: true
  likely: rare
  apart: {two_step_isr_expansion: "off"}
  spec: kafka-15221-broken
  needs: [power_failures or disk_replacements]
  story: >-
    The leader sees that a follower has caught up. The follower then restarts and loses its records. The leader's
    AlterPartition request carries the follower's new broker epoch, so the controller adds the follower to the ISR.

- name: divergence-after-fast-elections
  title: The replicas' logs diverge after several leader changes in quick succession
  property: acked-all-never-lost
  bug: true
  likely: rare
  apart: {truncation: epoch-pair}
  refs: [KIP-279, KAFKA-6361]
  spec: kafka-6361-broken
  needs: [truncation=epoch-offset]
  story: >-
    A follower asks for the end offset of a leader epoch that is not in the leader's log. The follower truncates too
    little, and keeps a record that differs from the leader's.

- name: unfenced-fetch
  title: The leader accepts fetches from a follower that missed a leader change
  property: acked-all-never-lost
  bug: true
  likely: rare
  apart: {fence_fetch: "on"}
  refs: [KIP-320, KAFKA-6880]
  spec: kafka-6880-broken
  story: >-
    A follower that missed a leader change keeps fetching without truncating. The leader counts that follower as caught
    up although their logs differ.

- name: fetch-session-without-epoch
  title: A follower with an outdated leader epoch can keep fetching through an open fetch session
  property: acked-all-never-lost
  bug: true
  likely: rare
  apart: {fetch_session_omits_epoch: "off"}
  spec: kafka-9338-search-broken
  story: >-
    The leader checks the epoch only on the first request of a fetch session. A follower that missed a leader change
    keeps a diverged log.

- name: missed-truncation
  title: A follower fails to truncate its log when leadership moves away from a broker and back
  property: acked-all-never-lost
  bug: true
  likely: rare
  apart: {truncate_every_epoch_bump: "on"}
  spec: kafka-7164-broken
  story: >-
    A follower does not notice that another broker was briefly the leader. The follower keeps records that the
    re-elected leader has replaced.

- name: epoch-not-cached
  title: A new leader tells its followers to truncate to the wrong offset
  property: acked-all-never-lost
  bug: true
  likely: rare
  apart: {register_epoch_on_election: "on"}
  spec: kafka-7415-broken
  story: >-
    A leader adds its epoch to the epoch cache only with the first write. Until then, followers can truncate to the
    wrong offset.

- name: fenced-together
  title: When two brokers are fenced at the same time, one of them wrongly stays in the ISR
  property: acked-all-never-lost
  bug: true
  likely: rare
  apart: {fence_one_at_a_time: "on"}
  spec: kafka-13173-broken
  needs: ["session_expirations>1"]
  story: >-
    The controller computes both ISR changes from the same old state. The second change adds back the broker that the
    first change removed.

- name: fetch-without-epoch
  title: A Fetch request omits the last fetched epoch, so the leader cannot detect diverged logs
  property: acked-all-never-lost
  bug: true
  likely: rare
  apart: {last_fetched_epoch_kept: "on"}
  spec: kafka-15510-broken
  story: >-
    After an empty response, a follower fetches without its last epoch. The leader cannot detect that the logs differ.

- name: append-from-later-epoch
  title: A follower's log diverges because it appends records from a leader epoch that it does not know yet
  property: acked-all-never-lost
  bug: true
  likely: rare
  apart: {append_checks_leader_epoch: "on"}
  spec: kafka-18723-search-broken
  story: >-
    A delayed fetch reads the former leader's log after that log has changed. The follower appends the records, and the
    logs diverge.

- name: replica-recreated-empty
  title: After a log directory fails, the broker creates an empty replica that stays in the ISR
  property: acked-all-never-lost
  bug: true
  likely: window
  apart: {replica_recreated_in_other_dir: "off"}
  spec: kafka-16234-search-broken
  needs: [dir_failures]
  scenarios:
    - write, DirFails b2, Elect b2 | Fence b1, Learn b2
  story: >-
    The broker recreates the replica in another directory and stays in the ISR. Electing the empty replica loses
    acknowledged records.

- name: append-after-disk-error
  title: A broker keeps appending after a disk error and gives two records the same offset
  property: acked-all-never-lost
  bug: true
  likely: rare
  apart: {append_after_failed_append: "off"}
  spec: kafka-10778-search-broken
  story: >-
    A failed append leaves a record in the segment file. The next record gets the same offset.

- name: zombie-controller
  title: A former controller that is still running overwrites the new controller's choice of leader
  property: acked-all-never-lost
  bug: true
  likely: rare
  apart: {deposed_controller_writes: "off"}
  spec: kafka-6082-search-broken
  story: >-
    Two controllers elect different leaders in the same epoch. One of the leaders later truncates acknowledged records.

- name: gap-in-tiered-storage
  title: After an unclean election, the new leader skips uploading some records and then deletes them locally
  property: acked-all-never-lost
  bug: true
  likely: rare
  apart: {remote_offset_ignores_epoch_end: "off"}
  spec: kafka-15241-search-broken
  needs: [remote_storage=on]
  story: >-
    The new leader mistakes the previous leader's remote segments for copies of its own records. It then deletes local
    records that were never uploaded.

- name: min-isr-of-one
  title: With min.insync.replicas=1, the only copy of a record can be lost
  property: acked-all-never-lost
  spec: unflushed-writes-broken
  needs: [min_insync_replicas=1, "replicas>1", power_failures or disk_replacements]
  otherwise: {min_insync_replicas: "1"}
  fix: {min_insync_replicas: "2"}
  refs: [R34]
  scenarios:
    - isolate, Produce b1 all, LossyCrash b1 | ReplaceDisk b1, reboot b1
    - evict-rest, evict b3, evict b2, Produce b1 all, LossyCrash b1 | ReplaceDisk b1, reboot b1
    # With ZooKeeper, the leader removes the followers itself.
    - lag b2+b3+b4+b5, lag b2+b3+b4, lag b2+b3, lag b2, Produce b1 all, LossyCrash b1 | ReplaceDisk b1, reboot b1
  story: >-
    With min.insync.replicas=1, acks=all succeeds when the leader is the only ISR member. The leader loses its unflushed
    records in a power failure and is re-elected. The followers truncate their logs to match.
  shows:
    - "before the loss, UnderReplicatedPartitions is above 0 while UnderMinIsrPartitionCount stays at 0"
  remedies:
    - {set: {fsync_each_write: "on"}, optional: true, name: log.flush.interval.messages=1, says: "flushing every batch lowers throughput"}

- name: min-isr-lowered
  title: After you change min.insync.replicas, one broker failure can lose an acknowledged record
  property: acked-all-never-lost
  needs: [min_isr_changes, "min_insync_replicas>1", power_failures or disk_replacements]
  behind: [min-isr-of-one, last-replica-loses-its-tail]
  apart: {min_isr_changes: "0"}
  story: >-
    Changing min.insync.replicas clears the list of eligible leader replicas (ELR). A lower value also lets the leader
    acknowledge a record with fewer copies. One broker that loses its log can then lose the record.
  remedies:
    - {set: {fsync_each_write: "on"}, optional: true, name: log.flush.interval.messages=1, says: "flushing every batch lowers throughput"}

- name: last-replica-loses-its-tail
  title: A power failure on the last ISR member loses acknowledged records
  property: acked-all-never-lost
  refs: [R24, KIP-966, KAFKA-15581]
  spec: last-replica-standing-broken
  evidence: cluster
  evidence_note: Kafka 4.0.0 and 4.3.1
  needs: [elr=off, "replicas>1", power_failures]
  behind: [min-isr-of-one]
  switch: elr
  fix: {controller: "", elr: "on", isr_update: alter-partition, min_insync_replicas: "2", recovery: last-leader, unclean_restart_leaves_isr: "on",
        strict_min_isr_hw: "on", clean_shutdown_detection: "on", last_known_leader_must_be_alive: "on", unclean_elections: "0"}
  scenarios:
    - write, isolate, LossyCrash b1, reboot b1
    - evict-rest, evict b3, Produce b1 all, sync b2, evict b2, LossyCrash b1, reboot b1
  story: >-
    The ISR shrinks until it contains only the leader. The leader then loses its unflushed records in a power failure.
    After restarting, that broker is re-elected because it is the only ISR member. The followers truncate their copies
    of the lost records.
  shows:
    - "before the loss, the metrics UnderMinIsrPartitionCount and OfflinePartitionsCount are above 0"
    - "after the loss, a follower logs 'Truncating to offset N' with N below its high watermark. Some releases do not warn about this truncation (KAFKA-19474)"
  remedies:
    - {set: {fsync_each_write: "on"}, optional: true, name: log.flush.interval.messages=1, says: "flushing every batch lowers throughput"}

- name: lost-log-directory
  title: A broker with several log directories restarts without one and is elected with an empty log
  property: acked-all-never-lost
  bug: true
  apart: {lost_dir_keeps_clean_shutdown: "off"}
  spec: kafka-21954-search-broken
  evidence: cluster
  evidence_note: Kafka 4.4.0
  needs: [elr=on, "min_insync_replicas>1", disk_replacements, controlled_shutdowns]
  scenarios:
    - write, isolate, ShutDown b1, Stop b1, LoseLogDir b1, Restart b1, Learn b1
  story: >-
    A broker shuts down cleanly as an eligible leader replica (ELR), and restarts without the log directory that held
    the replica. Its other directories have clean-shutdown files, so it stays in the ELR. The controller elects it, and
    the other replicas truncate their complete logs. A broker with one log directory is not affected.
  shows:
    - "after a directory is removed from log.dirs, the controller elects the broker 'using ELR', and the broker starts as leader from offset 0"
  remedies:
    - set: {lost_dir_keeps_clean_shutdown: "off"}
      name: detect the missing directory
      proposed: true
      says: >-
        the controller should treat such a restart as unclean. Until Kafka does so, replace a lost directory with a
        newly formatted one instead of removing it from log.dirs

- name: disk-replaced
  title: A broker whose disk was replaced becomes leader with an empty log
  property: acked-all-never-lost
  needs: [disk_replacements]
  apart: {disk_replacements: "0"}
  scenarios:
    - write, isolate, ReplaceDisk b1, reboot b1
  story: >-
    The last electable broker restarts with an empty disk. The controller elects it, and the followers truncate their
    logs to match. Flushing does not help.
  remedies:
    - {set: {elr: "on", recovery: last-leader}, within: ["4.0", 4.0-elr, "4.1", "4.3"], needs: ["replicas>1"], name: eligible.leader.replicas.version=1, says: "the controller can then elect a replica that left the ISR but has every committed record. A broker with several log directories must not restart with fewer of them (KAFKA-21954)"}

- name: unclean-shutdowns-empty-the-elr
  title: After every eligible leader replica crashed, the controller elects a broker that lost records
  property: acked-all-never-lost
  needs: [elr=on, power_failures, process_crashes or dir_failures]
  behind: [min-isr-of-one, last-replica-loses-its-tail]
  fix: {fsync_each_write: "on"}
  scenarios:
    - write, isolate, LossyCrash b1, Restart b1, Kill b2, Restart b2, Learn b1, Kill b3, Restart b3, Learn b1
  story: >-
    Eligible leader replicas (ELR) protect records only while the number of unclean shutdowns is below
    min.insync.replicas. A process crash counts as an unclean shutdown, although it loses no records. When no eligible replica
    remains, the controller elects the last known leader, even if that broker lost its unflushed records.
  shows:
    - "OfflinePartitionsCount rises above 0. UncleanLeaderElectionsPerSec then rises, although unclean leader election is disabled"
  remedies:
    - {set: {fsync_each_write: "on"}, optional: true, name: log.flush.interval.messages=1, says: "flushing every batch lowers throughput"}

- name: crashes-leave-one-isr-member
  title: The ISR shrinks to one broker after crashes, and that broker then loses records in a power failure
  property: acked-all-never-lost
  needs: [elr=off, power_failures, process_crashes or dir_failures]
  behind: [min-isr-of-one, last-replica-loses-its-tail]
  fix: {fsync_each_write: "on", recovery_keeps_epoch_zero: "on"}
  story: >-
    Crashed replicas leave the ISR. The remaining member loses its unflushed records and is re-elected. Eligible leader
    replicas would not help, because a crashed replica is not eligible.
  remedies:
    - {set: {fsync_each_write: "on"}, optional: true, name: log.flush.interval.messages=1, says: "flushing every batch lowers throughput"}

- name: more-power-failures-than-elr-carries
  title: Acknowledged records are lost when the number of power failures reaches min.insync.replicas
  property: acked-all-never-lost
  behind: [last-replica-loses-its-tail]
  spec: two-power-failures
  needs: ["power_failures>1"]
  fix: {fsync_each_write: "on", recovery_keeps_epoch_zero: "on"}
  refs: [V17]
  scenarios:
    - write, evict-rest, drop b3, LossyCrash b2, LossyCrash b1, LossyCrash b3, Fence b2, Fence b1, Restart b3, Restart b2,
      Restart b1, Learn b1
  story: >-
    Eligible leader replicas (ELR) protect records only while the number of power failures is below
    min.insync.replicas. Any further power failure can destroy the last copy of a record. No replica is then eligible, so the controller elects
    the last known leader, even with unclean.leader.election.enable=false.
  shows:
    - "OfflinePartitionsCount rises above 0. UncleanLeaderElectionsPerSec then rises, although unclean leader election is disabled"
  remedies:
    - {set: {fsync_each_write: "on"}, name: log.flush.interval.messages=1, says: "flushing every batch lowers throughput"}
    - {set: {min_insync_replicas: "3"}, needs: [min_insync_replicas=1|2, "replicas>2"], name: min.insync.replicas=3, says: the leader then acknowledges a record only when three brokers have it}

- name: leader-acknowledged-alone
  title: A leader change loses records acknowledged with acks=1
  property: acked-one-lost
  needs: [acks=1]
  likely: always
  fix: {acks: all}
  otherwise: {acks: "1"}
  scenarios:
    - Produce b1 1, ShutDown b1 | Elect b2 | Fence b1, Learn b2
  story: >-
    With acks=1, the leader acknowledges a record before any follower has it. If leadership moves before the record is
    replicated, the former leader truncates the record. Planned leader changes have the same effect. No consumer has
    read the record.
  shows:
    - "the former leader logs 'Truncating partition ...' (INFO) although the Produce request succeeded"

- name: every-copy-gone
  title: A committed record is lost when all brokers that have it lose power before flushing
  property: committed-somewhere
  refs: [R24, R34, V17]
  spec: two-power-failures
  needs: [acks=all, power_failures]
  behind: [last-replica-loses-its-tail, min-isr-of-one, no-redundancy, back-before-it-was-fenced,
           unclean-shutdowns-empty-the-elr, more-power-failures-than-elr-carries]
  scenarios:
    - isolate, Produce b1 all, LossyCrash b1
    - evict-rest, drop b3, Produce b1 all, sync b2, LossyCrash b1, LossyCrash b2
    - write, LossyCrash b1, LossyCrash b2, LossyCrash b3, LossyCrash b4, LossyCrash b5
  story: >-
    Every replica that has the record loses power before flushing it. The record is lost regardless of which replica is
    elected next.
  shows:
    - "OfflinePartitionsCount is above 0, and brokers log 'no clean shutdown file was found' at startup"
  remedies:
    - {set: {fsync_each_write: "on"}, optional: true, name: log.flush.interval.messages=1, says: "flushing every batch lowers throughput"}

- name: read-then-gone
  title: A consumer reads a record that is later lost
  property: consumer-repeatable
  refs: [R24, R40]
  set: {reads: "1", acks: all}
  needs: [power_failures or unclean_elections]
  scenarios:
    - write, Read b1, isolate, LossyCrash b1, reboot b1
    - bounce b2, write-without-b2, Read b1, leave-b2
  story: >-
    A consumer reads a committed record. A power failure or an unclean leader election then loses the record. Later
    consumers see a different record at that offset.
  shows:
    - "consumers get OFFSET_OUT_OF_RANGE, or one consumer has read records that others never see"
  remedies:
    - {set: {fsync_each_write: "on"}, optional: true, name: log.flush.interval.messages=1, says: "flushing every batch lowers throughput"}

- name: written-but-not-shown
  title: Consumers cannot read new acks=1 records while the ISR is below min.insync.replicas
  goal: "hw(leader) < leo(leader) and size(isr) < min_isr and true_leader != none"
  impact: slow
  needs: [acks=1, strict_min_isr_hw=on]
  likely: always
  refs: [KAFKA-15583]
  scenarios:
    - isolate, Produce b1 1
  story: >-
    Since Kafka 3.7, the high watermark stops while the ISR is below min.insync.replicas. The leader still acknowledges
    acks=1 writes, but consumers must wait for the ISR to grow. The delay loses no records.
  shows:
    - "the leader logs 'Not increasing HWM because partition is under min ISR' (TRACE)"

- name: min-isr-outage
  title: Setting min.insync.replicas keeps an offline partition offline after every broker returns
  goal: "leader = none and size(isr) = 0 and size(elr) = 0 and size(last_known) = 0"
  impact: unavailable
  bug: true
  likely: always
  needs: [elr=on, unclean_elections=0, min_isr_changes]
  fix: {keep_last_known_leader: "on"}
  set: {same_min_isr: "on"}
  spec: min-isr-outage-progress-broken
  evidence: cluster
  evidence_note: Kafka 4.1.1 and 4.4.0
  scenarios:
    - isolate, drop b1, ChangeMinIsr 1
  story: >-
    Setting min.insync.replicas erases the eligible leader replicas (ELR) and the last known leader. An offline
    partition then has no candidate, and only an unclean election ends the outage. That election chooses the first
    running replica, so it can lose records; run mc why elr-cleared for the safe steps. To avoid the outage, set
    min.insync.replicas only while every affected partition has a leader.
  shows:
    - "the controller logs 'Removed ELRs from N partitions' while OfflinePartitionsCount is above 0"
    - "kafka-topics shows no leader and empty Isr, Elr and LastKnownElr fields"
  remedies:
    - {set: {keep_last_known_leader: "on"}, name: keep the last known leader, proposed: true, says: the controller should keep the last known leader of an offline partition}

- name: offline
  title: "Partition offline: no eligible leader"
  property: partition-offline
  likely: always
  refs: [R33, KIP-966]
  spec: two-failures-make-it-unavailable
  scenarios:
    - isolate, drop b1
  story: >-
    Every replica that could be elected is unavailable. Clients cannot read or write until one of those replicas
    returns. Kafka waits by design, because an unclean leader election could lose records.
  shows:
    - "OfflinePartitionsCount is above 0, and clients get LEADER_NOT_AVAILABLE"

- name: refused
  title: The leader rejects acks=all writes because the ISR is too small
  property: produce-refused
  needs: [acks=all]
  likely: always
  refs: [KAFKA-15583]
  spec: two-failures-make-it-unavailable
  scenarios:
    - isolate
  story: >-
    The ISR has fewer than min.insync.replicas members, so the leader returns NOT_ENOUGH_REPLICAS and does not append
    the record. No records are lost. Writes resume when enough followers have rejoined the ISR.
  shows:
    - "UnderMinIsrPartitionCount is above 0, and producers get NOT_ENOUGH_REPLICAS"

- name: refused-after-it-was-written
  title: A producer gets an error although its record is committed
  property: after-append-reachable
  needs: [acks=all]
  refs: [KAFKA-15583]
  scenarios:
    - Produce b1 all, isolate
  story: >-
    The ISR falls below min.insync.replicas after the append, but the high watermark still passes the record. The
    producer receives NOT_ENOUGH_REPLICAS_AFTER_APPEND and retries. The retry duplicates the record unless the producer
    is idempotent.
  shows:
    - "producers get NOT_ENOUGH_REPLICAS_AFTER_APPEND"

- name: high-watermark-stands-after-a-shrink
  title: The high watermark stalls after the leader removes a slow follower from the ISR
  property: hw-raised-when-possible
  refs: [R16, KAFKA-13091]
  spec: kafka-13091-broken
  apart: {update_hw_after_isr_change: "on"}
  bug: true
  set: {acks: all}
  scenarios:
    - ProposeShrink b1 b2, AlterPartition b1, write-without-b2, AlterPartitionAnswer b1
  story: >-
    The leader removes a slow follower from the ISR but does not recompute the high watermark when the controller
    confirms the change. The high watermark stalls until the next fetch or write, so producers can time out.
  shows:
    - "producers get REQUEST_TIMED_OUT on a low-traffic partition just after the leader logs 'Shrinking ISR'"

- name: far-behind-and-in-sync
  title: A lagging follower repeatedly joins and leaves the ISR
  property: newcomer-caught-up
  set: {acks: "1"}
  refs: [R27, KAFKA-19996, KAFKA-4313]
  spec: kafka-19996-broken
  scenarios:
    - lag b2, Produce b1 1, Learn b2, Lookup b2, Fetch b2
    - lag b2+b3, Produce b1 1, Learn b2, Lookup b2, Fetch b2
  story: >-
    The high watermark stalls because the ISR is too small or has a slow member, but the leader's log keeps growing. A
    follower far behind the leader can still join the ISR, because it only has to reach the high watermark. The leader
    then removes the follower for lagging, and the cycle repeats. As a result, the ISR can keep falling back below
    min.insync.replicas.
  shows:
    - "IsrShrinksPerSec and IsrExpandsPerSec rise together"
