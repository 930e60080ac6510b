// Package procedure writes the steps that change a running Kafka cluster, in a safe order.
// mc assess, mc why, mc explain and mc validate take their steps from it.
package procedure

import (
	"fmt"
	"slices"

	"mc/internal/base/english"
)

// MaxNames is the number of topics or partitions that one step names.
const MaxNames = 100

// Step is one action of an operator.
type Step struct {
	Text    string `json:"text"`
	Command string `json:"command,omitempty"`
}

// Health is the state of the partitions that a change needs.
type Health int

// The values of [Health], from the weakest to the strongest.
const (
	AnyHealth Health = iota
	Online           // every partition has a leader
	InSync           // every replica is also in the ISR
)

// Knowledge says what the input shows about a step.
type Knowledge int

// The values of [Knowledge].
const (
	NotNeeded Knowledge = iota
	MayBeNeeded
	Needed
)

// Plan lists what a set of changes needs. [Plan.Steps] alone decides the order.
type Plan struct {
	Tools

	Precautions     []Step // dynamic changes that are harmless in every state of the cluster
	MayElectUnclean bool   // a topic may allow unclean election despite the precautions

	Offline []Partition // according to the input
	Health  Health

	Replicas    int      // the number that existing topics need, or 0
	ShortTopics []string // topics that may have fewer replicas
	AllTopics   bool     // topics that the input omits need the replicas too
	Lowering    []Step   // keeps the effective min.insync.replicas of those topics constant
	Definitions []Step   // declare the new replicas, which an operator may start to copy at once
	Restoration []Step   // raises it again when they have the replicas

	MetadataUpgrade Knowledge // to the version that ELR needs
	MetadataField   string    // where a managed cluster defines that version, if anywhere

	Changes []Step
}

// Steps orders the actions by one rule: the changes that cannot harm come first, and the effective
// min.insync.replicas stays constant until the new replicas are in sync.
//
// With unclean election, a stale broker that starts first erases records. With ELR, a change of
// min.insync.replicas erases the candidates of an offline partition. Before Kafka 3.7, a topic with fewer
// replicas than min.insync.replicas rejects every acks=all write. From 3.7, it does so during a reassignment.
func (p Plan) Steps() []Step {
	steps := slices.Clone(p.Precautions)
	if p.MayElectUnclean && p.StartsBrokers() {
		const setting = "unclean.leader.election.enable=false"
		steps = append(steps, Step{"If an offline partition allows unclean election, set " + setting + " for its topic before you start any broker." + p.OrEditResource(),
			p.SetForTopic("", setting)})
	}
	steps = slices.Concat(steps, p.recovery(), p.waiting(), p.reassignment(), p.Restoration, p.metadataUpgrade(), p.Changes)
	if p.Managed {
		for i := range steps {
			steps[i].Command = ""
		}
	}
	return steps
}

// StartsBrokers reports whether a step can make the operator start a stopped broker.
func (p Plan) StartsBrokers() bool { return p.Health != AnyHealth || len(p.recovery()) > 0 }

// waiting returns the checks of the cluster's health. Saved output cannot prove that they pass now.
func (p Plan) waiting() (steps []Step) {
	if p.Health == AnyHealth {
		return nil
	}
	text := "Wait until no partition is offline." + p.restartOfCandidates()
	if !p.LacksELR {
		text += " With ELR, a partition that is offline when you set min.insync.replicas stays offline after its replicas return."
	}
	steps = append(steps, p.check(text, p.describeTopics("--unavailable-partitions")))
	if p.Health == InSync {
		text = "Wait until every broker is running and every replica is in sync."
		steps = append(steps, p.check(text, p.describeTopics("--under-replicated-partitions")))
	}
	return steps
}

func (p Plan) check(text, command string) Step {
	if !p.Managed {
		text += " This command must list no partition:"
	}
	return Step{text, command}
}

func (p Plan) reassignment() []Step {
	if p.Replicas == 0 {
		return p.Definitions
	}
	topics, known := "the existing topics, including the internal ones,", ""
	if few := english.Few(p.ShortTopics, MaxNames); !p.AllTopics {
		topics = few
	} else if few != "" {
		known = " Check " + few + " in particular."
	}
	text := fmt.Sprintf("Reassign the partitions of %s so that each has at least %d replicas, which needs %[2]d brokers.%s "+
		"Keep the current replicas first in each assignment.", topics, p.Replicas, known)
	steps := slices.Concat([]Step{p.waitForReassignments()}, p.Lowering, p.Definitions)
	if p.Managed {
		return append(steps, Step{Text: text + " Wait until the reassignment is complete."})
	}
	return append(steps,
		Step{text + " " + assignmentFile, p.reassign("--execute")},
		Step{"Repeat this command until every reassignment is complete:", p.reassign("--verify")})
}

// waitForReassignments is a step of its own, because --under-replicated-partitions ignores the replicas that are being added.
func (p Plan) waitForReassignments() Step {
	const text = "Wait until no reassignment is running."
	if p.isBefore(2, 6) { // The tool has no --list.
		return Step{Text: text}
	}
	return p.check(text, "kafka-reassign-partitions.sh "+bootstrap+" --list")
}

// metadataUpgrade names only the metadata version, because --release-version would also enable other features.
func (p Plan) metadataUpgrade() []Step {
	const caution = "The upgrade may be irreversible, and every node must already run Kafka 4.0 or later."
	text := "Upgrade the metadata version to 4.0-IV3, because ELR needs at least 4.0-IV1. "
	switch p.MetadataUpgrade {
	case NotNeeded:
		return nil
	case MayBeNeeded:
		text = "If the cluster's metadata version is below 4.0-IV1, upgrade it to 4.0-IV3. "
		if !p.Managed {
			text += "The describe command of kafka-features.sh shows the version. "
		}
	}
	if p.MetadataField != "" {
		text += "Set it in " + p.MetadataField + ". "
	}
	return []Step{{text + caution, upgradeFeature("metadata.version=25")}}
}
