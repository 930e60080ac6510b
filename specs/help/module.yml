# The module that mc init --module copies, and its table for mc compare. The keys are those of modes.yml.
model: KafkaReplication.tla
specs: [tla-safety, tla-progress, kafka-without-power-failures, kafka-with-power-failures]
# The files that each spec replaces. A former module had faults in its configuration, which are now rows of the grid.
superseded:
  tla-safety: [tla-safety-rules.yaml, tla-preferred-elections.yaml, tla-grid-invariants.yaml, tla-grid-invariants-added.yaml]
  tla-progress: [tla-recovery.yaml, tla-grid-recovery.yaml, tla-grid-recovery-added.yaml,
                 tla-grid-serving.yaml, tla-grid-serving-added.yaml,
                 KafkaRecovery.tla, KafkaRecovery.cfg, KafkaFailover.tla, KafkaFailover.cfg]
history: [RecordCommit]
idle: [ReapplyMetadata, CleanStop]  # a bug that is off, and an event that the suites of earlier releases lack
proved: [Crash]  # in a suite without the grids
progress: Len(committed) >= MaxRecords
environment:
  events: [Produce, ProposeShrink, Fence, Unfence, ElectPreferred, CleanStop, Crash, PowerFailure, Restart]
  enables: [MaxRecords, MaxLagTimeouts, MaxFences, MaxUnfences, MaxCrashes, MaxPowerFailures, RestartWithinSession, CleanStops]
  bugs: [ReapplyMetadata]
  faults: {Fence: MaxFences, Crash: MaxCrashes, PowerFailure: MaxPowerFailures}
  progress:
    - {variable: committed, without: no run with these faults commits a record}
    - {variable: running, without: no run with these faults stops a broker}
    - {variable: controller, field: leader, except: None, without: no run with these faults elects a leader}
caveat: >-
  This table cannot see a partition that never recovers, preferred elections, or a loss that needs more records,
  elections or faults
not_checked: [recovery, preferred elections, larger bounds]
max_states: 20000000

modes:
  - name: legacy
    summary: followers truncate to their high watermark
    set: [{name: EpochTruncation, value: "FALSE"}, {name: ElrEnabled, value: "FALSE"}]
  - name: epoch
    summary: followers truncate by leader epoch (KIP-101)
    set: [{name: EpochTruncation, value: "TRUE"}, {name: ElrEnabled, value: "FALSE"}]
  - name: elr
    summary: leader epochs and eligible leader replicas (KIP-966)
    set: [{name: EpochTruncation, value: "TRUE"}, {name: ElrEnabled, value: "TRUE"}]

parameters:
  - {name: replicas, constant: Replicas, member: b, default: 3, min: 1, max: 5, one: 1 replica, many: "%d replicas"}
  - {name: min-isr, constant: MinIsr, default: 2, min: 1, max: 5, at_most: replicas, one: min ISR 1, many: "min ISR %d"}
  - {name: records, constant: MaxRecords, default: 1, min: 1, max: 20, one: 1 record, many: "%d records"}
  - {name: crashes, constant: MaxCrashes, fault: true, default: 1, max: 7, one: 1 crash, many: "%d crashes"}
  - {name: power-failures, constant: MaxPowerFailures, fault: true, max: 7, one: 1 power failure, many: "%d power failures"}

bounds:
  - {name: MaxFences, largest: ["2", replicas - 1, crashes + power-failures]}
  - {name: MaxLagTimeouts, largest: ["1"]}
  - {name: MaxUnfences, largest: ["0"]}
survey:
  faults:
    - {constant: MaxFences, one: 1 expired session, many: "%d expired sessions"}
    - {constant: MaxLagTimeouts, one: 1 lag timeout, many: "%d lag timeouts"}
    - {constant: MaxUnfences, one: 1 reconnection, many: "%d reconnections"}

routine:
  - {name: MaxUnfences, largest: ["1", min-isr - 1]}
# Without lag timeouts, a short search reaches the divergence of legacy mode.
further_searches:
  - {states: 200000, lower: {MaxLagTimeouts: 0}}
  - {if: [1 <= crashes + power-failures], states: 200000, lower: {MaxLagTimeouts: 0, MaxCrashes: 0, MaxPowerFailures: 0}}

guarantees:
  - {property: CommittedNeverLost, text: Committed offsets are never lost}
  - property: HwWithinIsr
    text: The high watermark never exceeds an ISR member's log end offset
    weaker: {with: power-failures, property: HwWithinRunningIsr, note: Running ISR members only.}
  - property: LogsAgreeBelowHw
    text: Replicas never disagree below their high watermarks
    if: [2 <= records]
    otherwise: With one record, logs cannot diverge, so such a row does not test truncation by epoch.
    untested: log agreement in the rows with 1 record

# Two records are affordable only without faults.
rows:
  - {crashes: 0, records: 2}
  - {crashes: 1}
  - {power-failures: 1}
  - {crashes: 1, power-failures: 1}
