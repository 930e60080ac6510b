package dataloss

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"mc/internal/forensics/procedure"
)

// The sentences in this file do not name the partition, so that a report can
// group equal ones.

const (
	actionResend = "No replica in the logs still has the lost records. Produce them again from their source. " +
		"Check consumers that had read past the first lost offset, because new records reuse the lost offsets."
	actionFindCopy       = "Copy the data directory of every replica that is down, before it restarts. The logs are incomplete, and such a replica may still have the records."
	causeUnknown         = "The logs do not show the election or restart that caused the loss."
	causeLastKnownLeader = "Every replica in the ISR and the ELR crashed or lost its log, so the controller elected the last known leader. " +
		"unclean.leader.election.enable=false does not prevent that election."
	causeLostLogDir = "The restart counted as clean, so the controller elected that broker from the ELR. " +
		"That happens if one of several log directories is removed from log.dirs (KAFKA-21954)."
	actionDisableUnclean = "Set unclean.leader.election.enable=false for the topic now. Otherwise the controller elects any running replica."

	causeErasedELR = "min.insync.replicas was set while the partition was offline. That change erased the ELR and the last known leader, " +
		"so only an unclean election can end the outage."
	causeDisabledELR = "ELR (" + elrFeature + ") was disabled while the partition was offline. Its ISR is empty, " +
		"and without that feature the controller discards the ELR and ignores the last known leader."
	causeNoCandidate = "The partition's ISR, ELR and last known leader are all empty, so only an unclean election can end the outage. " +
		"Setting min.insync.replicas during an outage has that effect."
	actionCopyBeforeRestart = "If a machine lost power, copy those data directories before any restart. " +
		"The controller can elect a replica that lost unflushed records, and the others then delete their copies."
	actionElectBest = "If the partition stays offline, choose the replica with " + procedure.BestLog + ". " + procedure.HowToElect
)

// brokerName returns the subject of a sentence about a broker.
func brokerName(id int32) string {
	if id < 0 {
		return "A broker"
	}
	return fmt.Sprintf("Broker %d", id)
}

// brokerList returns "broker 1" or "brokers 1 and 2".
func brokerList(ids []int32) string {
	var names []string
	for _, id := range ids {
		names = append(names, strconv.Itoa(int(id)))
	}
	if n := len(names) - 1; n > 0 {
		return "brokers " + strings.Join(names[:n], ", ") + " and " + names[n]
	}
	return "broker " + strings.Join(names, "")
}

func (p *Partition) addAction(text string) {
	if text != "" && !slices.Contains(p.Actions, text) {
		p.Actions = append(p.Actions, text)
	}
}

func (p *Partition) preserve(ids []int32) {
	p.Preserve = append(p.Preserve, ids...)
	slices.Sort(p.Preserve)
	p.Preserve = slices.Compact(p.Preserve)
}

func actionPreserve(holders []int32) string {
	return fmt.Sprintf("Preserve the disk of %s. Copy the data directory now, before a restart or an election truncates the logs in it.", brokerList(holders))
}

func actionStopShort(short []int32) string {
	return fmt.Sprintf("Stop %s before you start another broker, so that the controller cannot elect a replica that lacks records. "+
		"Then start the other replicas.", brokerList(short))
}

func actionElect(complete int32) string {
	return fmt.Sprintf("Elect broker %d, which has every committed record. %s", complete, procedure.HowToElect)
}

func actionEnableELR(lastKnown int32, isRunning bool) string {
	next := fmt.Sprintf("Then run %s, which elects the last known leader, broker %d.", procedure.PreferredElection, lastKnown)
	if !isRunning {
		next = fmt.Sprintf("Do so before you start any broker. Then restart the last known leader, broker %d, with its data. %s",
			lastKnown, procedure.MayStrandOthers)
	}
	return procedure.EnableELRAgain + " " + next +
		" Until the partition has a leader, do not set min.insync.replicas or force an unclean election."
}

func actionElectIfComplete(likely int32) string {
	return fmt.Sprintf("Elect the replica with %s, probably broker %d. %s", procedure.BestLog, likely, procedure.HowToElect)
}

func actionRestartStranded(down []int32) string {
	return fmt.Sprintf("Preserve the disk of %s, and restart with that data. The restart does not end the outage, so an election must follow.", brokerList(down))
}

func actionKeepOldDisk(o *opening) string {
	if o == nil || !o.empty {
		return ""
	}
	return fmt.Sprintf("If the old disk of broker %d still exists, keep it, because it has the missing records. Check log.dirs and the mounted volume.", o.Node)
}

func actionRestart(holders []int32) string {
	return fmt.Sprintf("Preserve the disk of %s, and restart with that data. Do not replace the disk or force an unclean election.", brokerList(holders))
}

func actionPreserveOthers(leader int32) string {
	return fmt.Sprintf("Copy the data directories of the other replicas before they restart. They delete the records that broker %d lacks.", leader)
}

func causeUnclean(leader int32) string {
	return fmt.Sprintf("Broker %d became leader in an unclean election.", leader)
}

func causeDown(ids []int32) string {
	return fmt.Sprintf("No in-sync replica is running; the ISR was last %s.", brokerList(ids))
}

func causeIneligible(id int32) string {
	return fmt.Sprintf("Broker %d can be elected although it lacks committed records.", id)
}

func riskOfShortReplica(short int32, holders []int32) string {
	return fmt.Sprintf("Broker %d lacks records that only %s can still have. An election of broker %d would discard them.", short, brokerList(holders), short)
}

func riskOfUncleanElection(holders []int32) string {
	return fmt.Sprintf("Only %s can have all committed records, and no such broker is running. An unclean election would discard the records that the new leader lacks.", brokerList(holders))
}

// riskOfStranding takes the replicas that lack committed records, and those that may lack some.
func riskOfStranding(behind, doubtful []int32) string {
	const election = "No replica is eligible, and an unclean election chooses the first running replica in the assignment."
	switch {
	case len(behind) > 0:
		return fmt.Sprintf("%s Electing %s would discard committed records.", election, brokerList(behind))
	case len(doubtful) > 0:
		return fmt.Sprintf("%s Electing %s could discard committed records.", election, brokerList(doubtful))
	}
	return election
}
