# The Kafka settings that mc assess accepts, and the model constants they map to.
#
# lost:     the least severe impact that counts as data loss
# base:     constants for every run
# settings: Kafka settings; sets names the constant that receives a numeric value,
#           values maps each value to constants, variants lists the supporting releases
# idle:     settings that do not affect the assessment, with the reason
# news:     notes to print when an upgrade changes a constant
# events:   faults that --survive accepts, with the bounding constant and default count
model: kafka
lost: acks=1 record lost
base: {track_acks: with-hw, lag_timeouts: "0", session_expirations: "0", session_recoveries: "0"}

settings:
  - names: [replication.factor, default.replication.factor]
    usual: "3"
    sets: replicas
  - names: [min.insync.replicas]
    usual: "2"
    sets: min_insync_replicas
  - names: [acks]
    usual: all
    values:
      all: {acks: all}
      "-1": {acks: all}
      "1": {acks: "1"}
    refused:
      "0": no record is acknowledged, so there is no durability guarantee to check; use acks=1
  - names: [unclean.leader.election.enable]
    usual: "false"
    values:
      "false": {}
      "true": {unclean_elections: "1"}
  - names: [eligible.leader.replicas.version]
    variants: ["4.0", 4.0-elr, "4.1", "4.3"]
    either: ["1", "0"]
    ask: The value 1 enables eligible leader replicas (ELR). It is the default only in clusters created with Kafka 4.1 or later, not in upgraded clusters. To see your value, run kafka-features.sh describe.
    values:
      "1": {}
      "0": {elr: "off", recovery: none}
    at:
      "4.0": {"1": {generation: 4.0-elr}, "0": {}}
  - names: [log.flush.interval.messages, flush.messages]
    values:
      "1": {fsync_each_write: "on"}
    others: only the value 1 flushes every batch; with any other value, a power failure can lose unflushed records
  - names: [replica.selector.class]
    values:
      org.apache.kafka.common.replica.RackAwareReplicaSelector: {fetch_from_follower: "on"}
      org.apache.kafka.common.replica.LeaderSelector: {}

idle:
  - names: [replica.lag.time.max.ms, broker.session.timeout.ms, zookeeper.session.timeout.ms, broker.heartbeat.interval.ms]
    why: mc does not model time. Use --survive to set how many follower timeouts and broker session expiries can occur.
  - names: [num.replica.fetchers, replica.fetch.max.bytes, replica.fetch.wait.max.ms, replica.fetch.min.bytes,
            replica.fetch.backoff.ms, num.io.threads, num.network.threads, log.flush.interval.ms,
            log.flush.scheduler.interval.ms, replica.high.watermark.checkpoint.interval.ms]
    why: Settings that affect only timing make no difference, because mc tries events in every possible order.
  - names: [enable.idempotence, transactional.id, retries, delivery.timeout.ms, request.timeout.ms]
    why: The assessment models a producer that sends one record at a time, without retries or transactions. For details, run mc explain idempotence or mc explain transactions.
  - names: [log.retention.ms, log.retention.hours, log.retention.bytes, retention.ms, retention.bytes, cleanup.policy,
            log.cleanup.policy, remote.storage.enable, remote.log.storage.system.enable]
    why: The assessment looks for records lost during replication, not for records that Kafka deletes on purpose. For details, run mc explain retention.
  - names: [controlled.shutdown.enable, auto.leader.rebalance.enable, leader.imbalance.check.interval.seconds]
    why: mc triggers controlled shutdowns and leader changes itself. Use --survive to choose how many can occur.

events:
  - {name: power failure, budget: power_failures, usual: 1, weight: 2}
  - {name: process crash, plural: process crashes, also: [kill, process kill, crash, crashes], budget: process_crashes, usual: 2}
  - {name: session expiry, plural: session expiries, also: [fence], budget: session_expirations, usual: 3}
  - {name: late heartbeat, also: [returning session], budget: session_recoveries, usual: 1, means: unfences a fenced broker}
  - {name: leader move, also: [preferred election, election], budget: planned_elections, usual: 3, means: "is a planned leader election"}
  - {name: controlled shutdown, also: [clean stop, restart, shutdown], budget: controlled_shutdowns, usual: 3, all: rolling restart}
  - {name: lag timeout, also: [slow follower, lagging follower], budget: lag_timeouts, usual: 2, means: removes a slow follower from the ISR}
  - {name: disk replacement, also: [replaced disk, lost disk], budget: disk_replacements, weight: 2}
  - {name: log directory failure, also: [disk failure, disk error], budget: dir_failures, means: "keeps the log, which only a disk replacement loses"}
  - {name: admin unclean election, also: [unclean election, manual unclean election, admin-requested unclean election], budget: admin_unclean_elections}
  - {name: min.insync.replicas change, also: [min isr change], budget: min_isr_changes, routine: true}

# Faults that --survive refuses with advice, by a word of their name.
unmodeled:
  - names: [site, datacenter, datacentre, data center, data centre, dc, rack, zone, az, region]
    why: >-
      mc does not model sites, racks or the placement of replicas. To approximate the loss of a site, allow one power
      failure and one session expiry for each replica there. mc may then choose any brokers for these faults

# A loss is avoidable if a rerun with these settings lacks it. If several of them suffice, mc names
# the first. The fields are those of the remedies in harms.yml.
recommended:
  - {set: {acks: all}, name: acks=all, says: the leader then responds only after every ISR member has the record}
  - {set: {unclean_elections: "0"}, name: unclean.leader.election.enable=false, says: the partition then stays offline until an ISR member returns}
  - {set: {min_insync_replicas: "2"}, needs: [min_insync_replicas=1, "replicas>1", elr=off], name: min.insync.replicas=2, says: the leader then acknowledges a record only when two brokers have it}
  - {set: {replicas: "3", min_insync_replicas: "2"}, needs: [replicas=1, elr=off], name: replication.factor=3 with min.insync.replicas=2, says: existing topics need a partition reassignment to gain replicas}
  # With ELR, the change itself can cause min-isr-outage or min-isr-raised.
  - set: {min_insync_replicas: "2"}
    needs: [min_insync_replicas=1, "replicas>1", elr=on]
    name: min.insync.replicas=2
    says: >-
      the leader then acknowledges a record only when two brokers have it. Make the change while all replicas are in sync,
      because a partition that is offline during the change stays offline
  - set: {replicas: "3", min_insync_replicas: "2"}
    needs: [replicas=1, elr=on]
    name: replication.factor=3 with min.insync.replicas=2
    says: >-
      existing topics need a partition reassignment to gain replicas. Change min.insync.replicas while all replicas are in
      sync, because a partition that is offline during the change stays offline
  - {set: {elr: "on", recovery: last-leader}, within: ["4.0", 4.0-elr, "4.1", "4.3"], needs: [elr=off], name: eligible.leader.replicas.version=1, says: the controller can then elect a replica that left the ISR but has every committed record}
  - {set: {replicas: "3"}, needs: [replicas=2], name: replication.factor=3, says: existing topics need a partition reassignment to gain replicas}

# The property that decides the verdict, for each value of acks.
guarantees:
  - {property: acked-all-never-lost, set: {acks: all}}
  - {property: acked-one-lost, set: {acks: "1"}}

# The conditions of the risks in harms.yml, worded to follow "this risk applies only".
conditions:
  replicas=1: with replication.factor=1
  replicas>1: with a replication factor above 1
  min_insync_replicas=1: with min.insync.replicas=1
  min_insync_replicas>1: with min.insync.replicas above 1
  acks=1: with acks=1
  acks=all: with acks=all
  unclean_elections: with unclean.leader.election.enable=true
  unclean_elections=0: with unclean.leader.election.enable=false
  unclean_elections=1: with unclean.leader.election.enable=true
  unclean_setting_ignored=off: to clusters whose controller honors unclean.leader.election.enable
  elr=on: if eligible leader replicas (ELR) are enabled
  elr=off: if eligible leader replicas (ELR) are disabled
  remote_storage=on: if tiered storage is enabled
  strict_min_isr_hw=on: to Kafka 3.7 and later
  truncation=high-watermark: to releases before Kafka 0.11, in which followers truncate to their high watermark
  truncation=epoch-offset: to releases that have the KIP-101 fix but not the KIP-279 fix

# Only the user's faults may bound a search.
internal: [max_leader_epoch]
derived:
  - {needs: [unclean_elections], set: {unclean_elections: "7"}}
  - {needs: [isr_update=alter-partition], set: {restart_before_fence: "on"}}
  - needs: [isr_update=zk-cas, process_crashes or power_failures or disk_replacements]
    note: In this release, a crashed broker can rejoin only after its ZooKeeper session expires. mc therefore counts each restart as a crash plus a session expiry.
  # A harmful setting qualifies the verdict even if the user's faults are too few to show the loss.
  - {needs: [replicas=1], harmful: true, note: "With one replica, the partition has no redundancy."}
  - {needs: [acks=1], harmful: true, note: "With acks=1, the leader acknowledges a record before any follower has it."}
  - needs: ["replicas>1", min_insync_replicas=1]
    harmful: true
    note: min.insync.replicas=1 lets the leader acknowledge a record that has only one copy.
  - needs: ["replicas>1", unclean_elections, unclean_setting_ignored=off]
    harmful: true
    note: An unclean leader election can lose acknowledged records without any disk or power failure.
  - needs: [replicas=2, min_insync_replicas=1]
    note: With two replicas and min.insync.replicas=2, the leader rejects acks=all writes while one broker is down. A third replica avoids this outage.

workloads:
  - {name: 1 record}
  - {name: 2 records, set: {records: "2"}}
omitted: sites, racks, larger workloads, reassignments, retention, compaction and transactions

# Steps for the scenarios in harms.yml. Steps of brokers that do not exist are skipped.
macros:
  fetch: Fetch $, Respond $
  sync: Learn $, Respond $, Lookup $, fetch $, fetch $, fetch $
  sync-rest: sync b4, sync b5
  write: Produce b1 all, sync b2, sync b3, sync-rest
  write-without-b2: Produce b1 all, sync b3, sync-rest
  confirm: SendExpand b1, AlterPartition b1, AlterPartitionAnswer b1
  lag: ProposeShrink b1 $ | Shrink b1 $, confirm, Learn b1
  # drop and evict both remove a broker from the ISR. evict saves session expiries for later steps.
  drop: Fence $ | ShutDown $ | ProposeShrink b1 $ | Shrink b1 $, confirm, Learn b1
  evict: ShutDown $ | ProposeShrink b1 $ | Shrink b1 $ | Fence $, confirm, Learn b1
  evict-rest: evict b5, evict b4
  isolate: evict-rest, drop b3, drop b2
  bounce: drop $, Stop $ | Unfence $ | Kill $, Restart $
  reboot: Fence $, Restart $, Learn $
  leave-b2: evict-rest, drop b3, drop b1, ElectUnclean, Learn b2

news:
  - key: elr
    value: "on"
    says:
      - "The controller now waits for an eligible leader replica to return, instead of electing a broker that may have lost records. The partition stays offline in the meantime and counts toward OfflinePartitionsCount."
      - "The metric ElectionFromEligibleLeaderReplicasPerSec counts how often the controller elects an eligible leader replica."
      - "min.insync.replicas can no longer be set per broker (KAFKA-16540). With eligible leader replicas, all brokers and the controller must use the same value."
