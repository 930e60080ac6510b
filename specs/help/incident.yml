# How an incident of the Go model runs on a copy of the module in module.yml.
# The type table in internal/check/incident describes each key.
model: kafka
start: controller.leader = b1
committed: Len(committed) >= %d
keeps_commits: Len(committed') >= Len(committed) /\ SubSeq(committed', 1, Len(committed)) = committed

events:
  - {of: Produce $1 all, as: [Produce $1]}
  - {of: ProposeShrink $1 $2, as: ["ProposeShrink $1 {$2}"]}
  - {of: Shrink $1 $2, as: ["ProposeShrink $1 {$2}"]}
  # The module's leader can commit at any time without a follower outside the ISR, so it needs no timeout for that.
  - {of: LagTimeout}
  - {of: Fence $1, as: [Fence $1]}
  - {of: FenceTogether $1 $2, as: [Fence $1, Fence $2]}
  - {of: Unfence $1, as: [Unfence $1]}
  - {of: Elect $1, as: [ElectPreferred $1]}
  - {of: Kill $1, as: [Crash $1]}
  # A power failure of the module can lose any suffix of the log.
  - {of: LossyCrash $1, as: [PowerFailure $1]}
  - {of: PartialCrash $1, as: [PowerFailure $1]}
  - {of: Restart $1, as: [Restart $1]}
  - {of: Produce, lacks: writes with acks below all}
  - {of: ShutDown, lacks: controlled shutdowns}

unpreventable: [Fence, Unfence, Crash, PowerFailure, Restart]

bounds:
  MaxRecords: [Produce]
  MaxLagTimeouts: [ProposeShrink]
  MaxFences: [Fence, ElectPreferred]
  MaxUnfences: [Unfence]
  MaxCrashes: [Crash]
  MaxPowerFailures: [PowerFailure]

needs:
  - {constant: PreferredElections, action: ElectPreferred}
  - {constant: RestartWithinSession, action: Restart, unless_after: Fence, undone_by: [Unfence, Restart]}

properties:
  committed-on-leader: CommittedNeverLost
  committed-somewhere: CommittedNeverLost
  acked-all-never-lost: CommittedNeverLost
  every-hw-within-isr: HwWithinIsr
  every-hw-within-running-isr: HwWithinRunningIsr
  log-matching-below-hw: LogsAgreeBelowHw

assumes:
  - {name: unclean_elections, value: "0", doc: unclean elections}
  - {name: initial_replicas, value: "0", doc: brokers without a replica}
  - {name: broker_min_insync_replicas, value: "0", doc: separate min ISR on the brokers}

switches:
  - {constant: RestartLeavesIsr, values: [{value: "FALSE", if: unclean_restart_leaves_isr, is: ["off"]}]}
  - {constant: KeepsStaleOffsets, values: [{value: "TRUE", if: reelection_resets_follower_state, is: ["off"]}]}
  - {constant: ForgetsExpansion, values: [{value: "TRUE", if: reapply_same_partition_epoch, is: ["on"]}]}
  - {constant: ElectLastLeader}
  - constant: ElrEnabled
    values:
      - {value: "FALSE", if: elr, is: ["off"]}
      - {value: "TRUE", if: elr, is: ["on"]}
  - constant: EpochTruncation
    values:
      - {value: "FALSE", if: truncation, is: [high-watermark, fenced-high-watermark]}
      - {value: "TRUE", if: truncation, is: [epoch-offset, epoch-pair, on-fetch]}
