package narrate

// This file describes the wrong decisions outside the core of the protocol: in fetcher threads,
// on disk, in the controller's own failures, and toward clients. Package cause describes the
// core decisions from the view, so that they apply to the TLA+ module too.

import (
	"fmt"

	"mc/model"
	"mc/model/kafka/internal/protocol"
)

// decisionKind describes one kind of decision by or about broker b. It returns "" if the step has none.
type decisionKind func(rule string, before, after *protocol.State, b int) (action, objection string)

// defects returns the wrong decisions of a step. Those of kind model.MissedUpdate are common and
// mostly harmless, so they explain only a violation that has no other cause.
func (p *Narrator) defects(rule string, before, after *protocol.State) (turns []model.Turn) {
	add := func(turnKind model.TurnKind, kinds ...decisionKind) {
		for _, kind := range kinds {
			for b := range p.Brokers {
				if action, objection := kind(rule, before, after, b); action != "" {
					turns = append(turns, model.Turn{Kind: turnKind, Words: action, Cause: ". " + objection})
				}
			}
		}
	}
	add(model.StaleBelief, p.fetcherDefect, p.recoveryDefect, p.storageDefect, p.producerDefect, p.consumerDefect, p.controllerDefect)
	add(model.MissedUpdate, p.missedUpdate, p.needlessWait, p.earlyCompletion, logStartAboveHW)
	return turns
}

// fetcherDefect describes why follower f stops replicating or starts again from nothing.
func (p *Narrator) fetcherDefect(rule string, before, after *protocol.State, f int) (action, objection string) {
	was, is := &before.Brokers[f], &after.Brokers[f]
	response, failure := &was.Response, fetcherFailure(was, is, f)
	switch {
	case is.Starved&^was.Starved != 0:
		return fmt.Sprintf("%s fails %s's whole Fetch request", is.Leader, name(f)),
			fmt.Sprintf("Only another partition in that request is invalid, because %s no longer hosts it", name(f))
	case rule == "AskEarliest" && is.Log.End < was.Log.End:
		return fmt.Sprintf("%s deletes its whole log after OFFSET_OUT_OF_RANGE", name(f)),
			fmt.Sprintf("But its LEO (%d) is not below %s's log start offset (%d), so it could have continued to fetch", was.Log.End, was.Leader, is.Start)
	case failure == "" || is.Down() && !consumesResponse[rule]:
		return "", ""
	case is.Down():
		return name(f) + " halts instead of truncating",
			fmt.Sprintf("Its LEO (%d) was above %s's, and unclean leader election is disabled", was.Log.End, was.Leader)
	case rule == "OtherFails":
		return failure, "The error is in another partition, but it stops every partition of the thread"
	case rule == "PartitionFails":
		return failure, "After one error, the follower does not retry in this leader epoch"
	case response.Kind == protocol.HWTruncationPending && was.Leader != response.From:
		return failure, fmt.Sprintf("The thread for %s truncates a partition that it no longer owns, because %s now leads", response.From, was.Leader)
	case response.Start > max(is.HW, was.Log.End):
		exchange := "It fetched from offset %d, and the response %s. "
		if response.Kind == protocol.Diverging && p.DivergenceBeforeRange {
			exchange = "It fetched from offset %d, below the leader's log start offset. But instead of OFFSET_OUT_OF_RANGE, the response %s. "
		}
		return failure, fmt.Sprintf(exchange+"The follower cannot adopt the log start offset (%d), which is above its own HW (%d)",
			was.Log.End, p.responseClause(response), response.Start, is.HW)
	case was.NoHW:
		return failure, "It cannot truncate to its HW, which is -1"
	}
	return "", ""
}

// recoveryDefect describes why log recovery leaves broker b's files inconsistent.
func (p *Narrator) recoveryDefect(rule string, before, after *protocol.State, b int) (action, objection string) {
	was, is := &before.Brokers[b], &after.Brokers[b]
	recovers := is.Down() != was.Down()
	latest, hasEpoch := is.Cache.Latest()
	start, _ := is.Cache.Start(latest)
	switch {
	case rule == "LoadFails" && is.Clean && !was.Clean:
		return name(b) + " writes the clean-shutdown file after a failed start",
			"But it has not recovered its log, so the next start skips recovery and trusts damaged records"
	case (rule == "Restart" || rule == "Register") && p.trustsEmptyLog(before, b):
		return name(b) + " has lost its log, but registers with the clean-shutdown file of another log directory",
			"Its restart therefore counts as clean, and the controller keeps it in the ELR"
	case is.IndexTorn && !was.IndexTorn:
		return name(b) + " keeps its clean-shutdown file while it loads its log",
			"The file survives the power failure, so the next start counts as clean and skips recovery"
	case !recovers:
	case is.RecoveryPoint > was.RecoveryPoint && is.RecoveryPoint > is.Flushed:
		return fmt.Sprintf("%s moves its recovery point to its LEO (%d) after log recovery", name(b), is.RecoveryPoint),
			fmt.Sprintf("But it has flushed only up to offset %d, so the next recovery skips records that a power failure can corrupt", is.Flushed)
	case !p.CacheRepairedOnLoad && is.Log.End < was.Log.End && hasEpoch && start >= is.Log.End:
		return fmt.Sprintf("%s's log recovery lowers its LEO to %d but keeps its epoch cache", name(b), is.Log.End),
			fmt.Sprintf("The cache still says that epoch %d starts at offset %d", latest, start)
	case !p.RecoveryKeepsEpochZero && was.Cache[0].Known() && !is.Cache[0].Known() && is.Log.End > 0:
		return name(b) + "'s log recovery rebuilds the epoch cache without epoch 0", "But the log still has records of epoch 0"
	}
	return "", ""
}

// trustsEmptyLog reports whether broker b, which is about to register, stays eligible only because of a
// clean-shutdown file that has outlived its log. The file is no cause if b would be elected without it.
func (p *Narrator) trustsEmptyLog(s *protocol.State, b int) bool {
	broker := &s.Brokers[b]
	lacksRecords := broker.Log.End == 0 && s.Ghosts.Committed.End > 0
	canLoseDir := p.LostDirKeepsCleanShutdown && p.Bounds().DiskReplacements.Enabled()
	hasLostDir := canLoseDir && broker.Clean && lacksRecords
	return hasLostDir && s.Controller.Elr.Has(b) && !p.LeadsAfterUncleanRestart(*s, b)
}

// storageDefect describes why running broker b discards or overwrites something on its disk.
func (p *Narrator) storageDefect(rule string, before, after *protocol.State, b int) (action, objection string) {
	was, is := &before.Brokers[b], &after.Brokers[b]
	switch {
	case rule == "CheckpointEarly" && is.Checkpoint < was.Checkpoint:
		return name(b) + " rewrites its HW checkpoint file before it knows that it hosts the partition",
			fmt.Sprintf("The file loses the partition's entry, so the HW falls from %d to 0", was.Checkpoint)
	case rule == "SwapLog" && is.Cache != was.Cache:
		lost, _ := was.Cache.Latest()
		return name(b) + " rebuilds its epoch cache from its records when it moves its log",
			fmt.Sprintf("The cache loses epoch %d, which has no records yet, so %s cannot compare a follower's log with that epoch", lost, name(b))
	case was.HalfAt.Is(was.Log.End) && is.HalfAt.Known() && is.Log.End > was.Log.End:
		return fmt.Sprintf("%s appends %s at offset %d after a failed append", name(b), is.Log.Records[was.Log.End].Value(), was.Log.End),
			fmt.Sprintf("But the segment file already has %s at that offset, and a restart loads that record", was.HalfRecord.Value())
	case rule == "Stop" && is.Start < was.Start:
		return fmt.Sprintf("%s omits its log start offset (%d) from the checkpoint", name(b), was.Start),
			fmt.Sprintf("The offset is not above the first local segment, so the broker assumes that it can recover it. A restart finds %d", is.Start)
	case rule == "RetainLocal":
		for o := was.LocalStart(); o < is.LocalStart(); o++ {
			if _, uploaded := before.InTier(b, o); !uploaded {
				return fmt.Sprintf("%s deletes its local records below offset %d", name(b), is.LocalStart()),
					fmt.Sprintf("It believes that remote storage has its log up to offset %d. But remote storage has another leader's log, without %s at offset %d",
						p.UploadedEnd(before, b), was.Log.Records[o].Value(), o)
			}
		}
	case is.Role == protocol.Leader && was.Role != protocol.Leader && p.HWOnlyInRemoteLog(is):
		return fmt.Sprintf("%s looks for the position of its HW (%d) only in its local log", name(b), is.HW),
			fmt.Sprintf("That log starts at offset %d, so every fetch fails", is.LocalStart())
	}
	return "", ""
}

// producerDefect describes how broker b mishandles a Produce request.
func (p *Narrator) producerDefect(rule string, before, after *protocol.State, b int) (action, objection string) {
	was, is := &before.Brokers[b], &after.Brokers[b]
	if kept := was.Waiting & after.WaitingAt(b); kept != 0 && is.Role == protocol.Follower {
		return fmt.Sprintf("%s stops leading but keeps the Produce request for %s waiting", name(b), kept),
			"The request gets no error. It completes only if this broker leads again and its HW passes that offset, whichever record is there"
	}
	if rule != "Retry" || is.Log.End <= was.Log.End {
		return "", ""
	}
	id := is.Log.Records[was.Log.End].Value()
	for o := was.LocalStart(); o < was.Log.End; o++ {
		if was.Log.Records[o].Value() == id {
			return fmt.Sprintf("%s appends the retried record %s at offset %d", name(b), id, was.Log.End),
				fmt.Sprintf("It does not recognize that its log already has that record at offset %d", o)
		}
	}
	return "", ""
}

// consumerDefect describes how leader l refuses a valid offset or misleads a consumer.
func (p *Narrator) consumerDefect(rule string, before, after *protocol.State, l int) (action, objection string) {
	if !protocol.IsCurrentLeader(before, l) {
		return "", ""
	}
	leader, was, is := &before.Brokers[l], before.Reader, after.Reader
	switch {
	case is.Position < was.Position && leader.HW < was.Position && was.Position <= leader.Log.End:
		return fmt.Sprintf("%s refuses the consumer's offset %d with OFFSET_OUT_OF_RANGE", name(l), was.Position),
			fmt.Sprintf("It compares the offset with its HW, which is still %d after the election. Its LEO is %d, so the offset is valid", leader.HW, leader.Log.End)
	case was.From == protocol.NoBroker && is.From != protocol.NoBroker && !leader.Isr.Has(is.From.Index()):
		return fmt.Sprintf("%s redirects the consumer to %s", name(l), is.From),
			fmt.Sprintf("It checks only that %s has reached the consumer's offset (%d). But %[1]s is not in the ISR %[3]s", is.From, was.Position, leader.Isr)
	case rule == "ListLatest" && after.Ghosts.LatestWentBack && leader.HW < before.Ghosts.Latest && before.Ghosts.Latest <= leader.Log.End:
		return fmt.Sprintf("%s returns its HW (%d) as the latest offset", name(l), leader.HW),
			fmt.Sprintf("That HW is stale: it dates from before the election, and a client has already received offset %d", before.Ghosts.Latest)
	}
	return "", ""
}

// controllerDefect describes a controller, or a request to it, that acts on broker b with outdated state.
func (p *Narrator) controllerDefect(rule string, before, after *protocol.State, b int) (action, objection string) {
	was, is := &before.Controller, &after.Controller
	request, changed := p.Request(after, b), p.RequestStageOf(before, b) != p.RequestStageOf(after, b)
	switch {
	case rule == "FenceTogether" && (is.Fenced &^ was.Fenced & is.Isr).Has(b) && was.Isr.Len() > 1:
		return fmt.Sprintf("the controller computes both fencings from the same ISR %s", was.Isr),
			fmt.Sprintf("The second result overwrites the first, so fenced broker %s stays in the ISR %s", name(b), is.Isr)
	case rule == "DeposedWrites" && p.DeposedControllerWrites && is.Leader == protocol.IDOf(b):
		return fmt.Sprintf("ZooKeeper accepts a deposed controller's write of leader %s, epoch %d and ISR %s", is.Leader, is.Epoch, is.Isr),
			fmt.Sprintf("That choice is stale: the current controller has leader %s, epoch %d and ISR %s", was.Leader, was.Epoch, was.Isr)
	case rule == "StaleController" && changed:
		return fmt.Sprintf("%s trusts a deposed controller that rejects its AlterPartition request with FENCED_LEADER_EPOCH", name(b)),
			fmt.Sprintf("The request has leader epoch %d, and the current controller has epoch %d. The leader waits for new metadata instead of retrying", request.Epoch, is.Epoch)
	case rule == "Resend" && changed && p.RetryEmptiesIsr && request.Version.Known():
		return name(b) + " resends its AlterPartition request with an empty ISR",
			fmt.Sprintf("The retry has lost the members of the first request (%s)", after.Brokers[b].Change)
	}
	return "", ""
}
