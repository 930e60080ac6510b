# How an incident of the Go model runs on a copy of the module in module.yml.
# The type table in internal/check/incident describes each key.
model: kafka
start: controller.leader = b1
committed: Len(committed) >= %d
keeps_commits: Len(committed') >= Len(committed) /\ SubSeq(committed', 1, Len(committed)) = committed
loses: Len(log[$1]) - Len(log'[$1])
absent: 'Cardinality({r \in Replicas : ~running[r] \/ r \in controller.fenced})'
has_leader: >-
  \E l \in Replicas : controller.leader = l /\ running[l] /\ \A i \in 1..%d : i <= Len(log[l]) /\ log[l][i] = committed[i]
serves: metadata[controller.leader].leader = controller.leader /\ metadata[controller.leader].leaderEpoch = controller.leaderEpoch

events:
  - {of: Produce $1 all, as: [Produce $1], says: [produce]}
  - {of: ProposeShrink $1 $2, as: ["ProposeShrink $1 {$2}"], says: [shrink]}
  - {of: Shrink $1 $2, as: ["ProposeShrink $1 {$2}"], says: [shrink]}
  # The module's leader can commit at any time without a follower outside the ISR, so it needs no timeout for that.
  - {of: LagTimeout}
  - {of: Fence $1, as: [Fence $1], says: [expire]}
  - {of: FenceTogether $1 $2, as: [Fence $1, Fence $2], says: [expire]}
  - {of: Unfence $1, as: [Unfence $1], says: [reconnect]}
  - {of: Elect $1, as: [ElectPreferred $1], says: [elect]}
  - {of: Kill $1, as: [Crash $1], says: [kill, crash]}
  # A power failure of the module can lose any suffix of the log.
  - {of: LossyCrash $1, as: [PowerFailure $1], says: [power-failure]}
  - {of: PartialCrash $1, as: [PowerFailure $1], says: [power-failure]}
  - {of: Restart $1, as: [Restart $1], says: [restart]}
  # The controller treats a broker in controlled shutdown as a fenced one.
  - {of: ShutDown $1, as: [Fence $1], says: [shutdown, shut-down]}
  - {of: Stop $1, as: [CleanStop $1], says: [stop]}
  - {of: Produce, lacks: writes with acks below all}

unpreventable: [Fence, Unfence, CleanStop, Crash, PowerFailure, Restart]
lossy: PowerFailure
fencing: {action: Fence, undone_by: [Unfence, Restart]}

# After an incident, the sessions of the stopped brokers expire, and then the brokers return in any order.
returns:
  - {action: Fence, says: expire, if: "~running[$1]"}
  - {action: Restart, says: restart, if: '\A r \in Replicas : running[r] \/ r \in controller.fenced'}
  - {action: Unfence, says: reconnect, if: '\A r \in Replicas : running[r] \/ r \in controller.fenced'}

counters: remaining
refilled: '[c \in DOMAIN remaining |-> IF c \in $1 THEN remaining[c] + 1 ELSE remaining[c]]'
restored: "[c \\in DOMAIN remaining |-> IF c \\in $1 THEN remaining[c] ELSE remaining'[c]]"
spends: >-
  \E c \in $1 \cap DOMAIN remaining : remaining'[c] # remaining[c]
bounds:
  - {constant: MaxRecords, counter: records, actions: [Produce]}
  - {constant: MaxLagTimeouts, counter: lagTimeouts, actions: [ProposeShrink]}
  - {constant: MaxFences, counter: fences, actions: [Fence, ElectPreferred]}
  - {constant: MaxUnfences, counter: unfences, actions: [Unfence]}
  - {constant: MaxCrashes, counter: crashes, actions: [Crash]}
  - {constant: MaxPowerFailures, counter: powerFailures, actions: [PowerFailure]}

needs:
  - {constant: PreferredElections, action: ElectPreferred}
  - {constant: CleanStops, action: CleanStop, is_recent: true}
  - {constant: RestartWithinSession, action: Restart, unless_fenced: true}

properties:
  committed-on-leader: CommittedNeverLost
  committed-somewhere: CommittedNeverLost
  acked-all-never-lost: CommittedNeverLost
  every-hw-within-isr: HwWithinIsr
  every-hw-within-running-isr: HwWithinRunningIsr
  log-matching-below-hw: LogsAgreeBelowHw

original_invariants: [CommittedNeverLost, HwWithinRunningIsr, LogsAgreeBelowHw]

assumes:
  - {name: unclean_elections, value: "0", doc: unclean elections}
  - {name: initial_replicas, value: "0", doc: brokers without a replica}
  - {name: broker_min_insync_replicas, value: "0", doc: separate min ISR on the brokers}

switches:
  - {constant: EpochTruncation, default: "TRUE", other: "FALSE", if: truncation, is: [high-watermark, fenced-high-watermark]}
  - {constant: ElrEnabled, default: "TRUE", other: "FALSE", if: elr, is: ["off"]}
  - {constant: ElectLastLeader, default: "TRUE"}
  - {constant: RestartLeavesIsr, default: "TRUE", other: "FALSE", if: unclean_restart_leaves_isr, is: ["off"]}
  - {constant: KeepsStaleOffsets, default: "FALSE", other: "TRUE", if: reelection_resets_follower_state, is: ["off"]}
  - {constant: ForgetsExpansion, default: "FALSE", other: "TRUE", if: reapply_same_partition_epoch, is: ["on"]}
