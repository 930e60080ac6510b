package procedure

// This file writes the steps that end the outage of a partition.

import (
	"fmt"
	"slices"

	"mc/internal/base/collect"
	"mc/internal/base/english"
)

// Outage says why a partition has no leader.
type Outage int

// The values of [Outage].
const (
	Waiting     Outage = iota // the controller elects a candidate when it returns
	ELRDisabled               // the candidates count only with ELR, which is disabled
	NoCandidate               // only an unclean election ends the outage
)

// Partition is a partition without a leader.
type Partition struct {
	Topic, Index string
	Outage       Outage
	Candidates   []string // the IDs of the brokers that the controller can elect
}

// Parts of the recovery, for reports that know the replicas' logs.
const (
	// BestLog describes the replica to elect. A longer log of an earlier epoch can lack committed records.
	BestLog = "the highest last leader epoch and then the highest log end offset"

	// HowToElect follows a sentence that names a broker.
	HowToElect = startReplicas + " " + putFirst + " Then run kafka-leader-election.sh --election-type unclean."

	// EnableELRAgain and PreferredElection end an outage of the kind ELRDisabled.
	EnableELRAgain    = "Enable ELR again with kafka-features.sh upgrade --feature " + elrLevel + "."
	PreferredElection = "kafka-leader-election.sh --election-type preferred"

	// MayStrandOthers follows the advice to enable ELR. Starting the other partition's broker first would avoid that
	// outage, but could erase the ELR of the partition that is being recovered, and so lose records.
	MayStrandOthers = "If another offline partition waits for a broker that shut down uncleanly, enabling ELR leaves it without a candidate (KAFKA-21982). " +
		"In that case, run mc why OfflinePartitionsCount afterwards for the steps that recover it."

	// kafka-reassign-partitions.sh refuses an assignment with a broker that is down.
	startReplicas = "Start all replicas with their data, while unclean.leader.election.enable is false."
	// An unclean election takes no broker as an argument.
	putFirst = "Put the chosen broker first in the assignment with kafka-reassign-partitions.sh, because an unclean election takes the first running replica."
)

// offline returns the partitions with one kind of outage, and their names.
func (p Plan) offline(kind Outage) (partitions []Partition, names string) {
	var all []string
	for _, one := range p.Offline {
		if one.Outage == kind {
			partitions, all = append(partitions, one), append(all, one.Topic+"-"+one.Index)
		}
	}
	return partitions, english.Few(all, MaxNames)
}

// recovery returns the steps for the partitions that cannot recover by themselves.
func (p Plan) recovery() (steps []Step) {
	if partitions, names := p.offline(ELRDisabled); partitions != nil {
		steps = append(steps, p.recoverWithELR(names, only(partitions))...)
	}
	if partitions, names := p.offline(NoCandidate); partitions != nil {
		steps = append(steps, p.recoverByElection(names, only(partitions))...)
	}
	return steps
}

// RecoveryEnablesELR reports whether the recovery of an offline partition enables ELR before any of the changes.
func (p Plan) RecoveryEnablesELR() bool {
	partitions, _ := p.offline(ELRDisabled)
	return partitions != nil
}

// only returns the partition if there is one, so that a command can name it.
func only(partitions []Partition) Partition {
	if len(partitions) > 1 {
		return Partition{}
	}
	return partitions[0]
}

func (t Tools) recoverWithELR(names string, one Partition) []Step {
	return []Step{
		{fmt.Sprintf("Recover %s, which cannot get a leader while ELR is disabled. Do not force an unclean election. "+
			"Enable ELR again before you start any broker. %s", names, MayStrandOthers), upgradeFeature(elrLevel)},
		{Text: "Start all replicas with their data. If the broker in the LastKnownElr field lost power or its disk, " +
			"first pass the logs of all brokers and controllers to mc validate, which names the replica to elect."},
		{"For each partition that still has no leader, request a preferred election.", elect("preferred", one.Topic, one.Index)},
	}
}

func (t Tools) recoverByElection(names string, one Partition) []Step {
	reorder := "Put that broker first in the assignment, because an unclean election takes the first running replica."
	if !t.Managed {
		reorder += " " + assignmentFile
	}
	return []Step{
		{Text: fmt.Sprintf("Recover %s, for which the controller has no candidate. %s", names, startReplicas)},
		{Text: "Choose the replica with " + BestLog + ". To find it, pass the logs of all brokers and controllers to mc validate."},
		{reorder, t.reassign("--execute --additional")}, // A running reassignment may be unable to end during the outage.
		{"Request an unclean election, which loses any records that the chosen replica lacks.", elect("unclean", one.Topic, one.Index)},
	}
}

// restartOfCandidates returns the sentence about the partitions that wait for a broker, or "".
func (p Plan) restartOfCandidates() string {
	partitions, names := p.offline(Waiting)
	if partitions == nil {
		return ""
	}
	var brokers []string
	for _, one := range partitions {
		brokers = collect.AppendNew(brokers, one.Candidates...)
	}
	slices.Sort(brokers)
	subject := "all replicas"
	switch {
	case slices.ContainsFunc(partitions, func(one Partition) bool { return len(one.Candidates) == 0 }):
	case len(brokers) == 1:
		subject = "broker " + brokers[0]
	default:
		subject = "brokers " + english.List(brokers, "and")
	}
	return fmt.Sprintf(" The input shows no leader for %s, so start %s with the existing data.", names, subject)
}
