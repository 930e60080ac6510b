// Package procedure writes the steps that change a running Kafka cluster, in a safe order.
// mc assess, mc why, mc explain and mc validate take their steps from it.
package procedure

import (
	"fmt"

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
	Offline []Partition // according to the input
	Health  Health

	Replicas    int      // the number that existing topics need, or 0
	ShortTopics []string // topics that may have fewer replicas
	AllTopics   bool     // topics that the input omits need the replicas too

	MetadataUpgrade Knowledge // to the version that ELR needs
	MetadataField   string    // where a managed cluster defines that version, if anywhere

	Changes []Step
}

// Steps returns the actions in this order: recover the stranded partitions, wait until no partition is
// offline, add replicas, upgrade the metadata version, and change the settings.
//
// With ELR, a change of min.insync.replicas erases the candidates of an offline partition. Before
// Kafka 3.7, a topic with fewer replicas than min.insync.replicas rejects every acks=all write.
func (p Plan) Steps() []Step {
	steps := p.recovery()
	steps = append(steps, p.waiting()...)
	steps = append(steps, p.reassignment()...)
	steps = append(steps, p.metadataUpgrade()...)
	steps = append(steps, p.Changes...)
	if p.Managed {
		for i := range steps {
			steps[i].Command = ""
		}
	}
	return steps
}

// waiting returns the checks of the cluster's health. Saved output cannot prove that they pass now.
func (p Plan) waiting() (steps []Step) {
	if p.Health == AnyHealth {
		return nil
	}
	text := "Wait until no partition is offline." + p.restartOfCandidates()
	if !p.LacksELR {
		text += " With ELR, a partition that is offline when you set min.insync.replicas stays offline after its replicas return."
	}
	steps = append(steps, p.check(text, "--unavailable-partitions"))
	if p.Health == InSync {
		steps = append(steps, p.check("Wait until every broker is running and every replica is in sync.", "--under-replicated-partitions"))
	}
	return steps
}

func (p Plan) check(text, filter string) Step {
	if !p.Managed {
		text += " This command must list no partition:"
	}
	return Step{text, p.describeTopics(filter)}
}

func (p Plan) reassignment() []Step {
	if p.Replicas == 0 {
		return nil
	}
	topics, known := "the existing topics, including the internal ones,", ""
	if few := english.Few(p.ShortTopics, MaxNames); !p.AllTopics {
		topics = few
	} else if few != "" {
		known = " Check " + few + " in particular."
	}
	text := fmt.Sprintf("Reassign the partitions of %s so that each has at least %d replicas, which needs %[2]d brokers.%s "+
		"Keep the current replicas first in each assignment.", topics, p.Replicas, known)
	if p.Managed {
		return []Step{{Text: text + " Wait until the reassignment is complete."}}
	}
	return []Step{
		{text + " " + assignmentFile, p.reassign("--execute")},
		{"Repeat this command until every reassignment is complete:", p.reassign("--verify")},
	}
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
