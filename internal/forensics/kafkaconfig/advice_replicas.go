package kafkaconfig

// This file finds the topics that need more replicas, and keeps them writable while they gain those replicas.

import (
	"fmt"
	"maps"
	"slices"
	"strconv"

	"mc/internal/base/english"
	"mc/internal/forensics/procedure"
)

// recommendedReplicas lets acks=all writes continue with min.insync.replicas=2 while one broker restarts.
const recommendedReplicas = 3

// replicasFor returns the replicas that a topic needs for a new replication factor and a new min.insync.replicas.
// Either may be empty.
func replicasFor(factor, minISR string) int {
	if factor == "" && minISR == "" {
		return 0
	}
	return max(recommendedReplicas, Value{Text: factor}.number(), Value{Text: minISR}.number()+1)
}

// planReplicas finds the topics that need replicas. No input proves that it lists every topic,
// so a new default concerns them all.
func (p *planner) planReplicas() {
	addTopic := func(t topicLayout, replicas int) {
		if t.replicas < replicas {
			p.Replicas, p.short[t.name] = max(p.Replicas, replicas), t
		}
	}
	p.Replicas = replicasFor(p.defaults[Factor], p.defaults[MinISR])
	p.AllTopics = p.Replicas > 0
	for name, t := range p.topics {
		addTopic(t, replicasFor(p.own[Factor][name], p.own[MinISR][name]))
	}
	for _, t := range p.allTopics {
		if p.AllTopics && t.replicas > 0 {
			addTopic(t, p.Replicas)
		}
	}
	// The brokers use the settings of an internal topic only when they create it.
	for _, t := range internalTopics {
		topic, isShown := p.short[t.name]
		if !isShown {
			topic = topicLayout{name: t.name, mayBeAbsent: true}
		}
		addTopic(topic, replicasFor(p.defaults[t.factor], p.defaults[t.minISR]))
		if value := p.defaults[t.minISR]; value != "" {
			p.setForTopic(topic, MinISR, value)
		}
	}
	for _, t := range p.short {
		if t.isResource { // Otherwise its operator would find a difference.
			p.setForTopic(t, Factor, strconv.Itoa(p.Replicas))
		}
	}
	p.ShortTopics = slices.Sorted(maps.Keys(p.short))
	if p.Replicas > 0 {
		p.Health = procedure.InSync
	}
	// New topics need the replicas too.
	if minISR := p.defaults[MinISR]; p.deployment.Release.RejectsWrites(max(1, p.defaultFactor), Value{Text: minISR}.number()) {
		p.defaults[Factor] = safer(Factor, p.defaults[Factor], strconv.Itoa(replicasFor("", minISR)))
	}
	if value := p.defaults[Factor]; value != "" {
		p.defaults[Factor] = safer(Factor, value, p.safest[Factor])
	}
}

// hasEnoughReplicas reports whether the input shows that an existing topic has at least min.insync.replicas replicas.
func (t topicLayout) hasEnoughReplicas() bool {
	isListed, isSetByResource := !t.mayBeAbsent, t.isResource && t.own[MinISR]
	showsMinISR := t.minISR > 0 && (isListed || isSetByResource)
	return showsMinISR && t.minISR <= max(1, t.replicas)
}

// planLowering keeps the effective min.insync.replicas of each topic constant during the reassignment.
// Afterwards, the value stays below the number of replicas.
func (p *planner) planLowering() {
	if p.Replicas == 0 || !p.deployment.Release.capsMinISR() {
		return
	}
	highest, hasUnknown := p.Replicas-1, p.AllTopics
	lowered, restored := map[int][]topicLayout{}, map[int][]topicLayout{}
	for _, t := range p.short {
		if isCapped := t.replicas > 0 && t.minISR > t.replicas; !isCapped {
			hasUnknown = hasUnknown || !t.hasEnoughReplicas()
			continue
		}
		advised := p.own[MinISR][t.name]
		delete(p.own[MinISR], t.name)
		if !t.own[MinISR] {
			advised = safer(MinISR, advised, p.defaults[MinISR])
		}
		final := max(min(t.minISR, highest), Value{Text: advised}.number())
		restored[final] = append(restored[final], t)
		if !t.isResource { // The change is temporary.
			t.definition = ""
		}
		lowered[t.replicas] = append(lowered[t.replicas], t)
	}
	p.Lowering = p.minISRSteps(lowered, func(n int) string {
		return fmt.Sprintf("%s Skip a topic whose partitions now all have more than %s.", procedure.WhyLower, english.Count(n, "replica"))
	})
	p.Restoration = p.minISRSteps(restored, func(int) string { return whyNotHigher })
	if hasUnknown {
		assignment := fmt.Sprintf("%s=%d", MinISR, highest)
		p.Lowering = append(p.Lowering, p.LowerMinISR())
		p.Restoration = append(p.Restoration, procedure.Step{Text: "Set " + assignment + " for each topic that you have noted.", Command: p.SetForTopic("", assignment)})
	}
}

const whyNotHigher = "The value must stay below the number of replicas, so that writes continue during a restart."

// minISRSteps gives topics the values under which they are listed, and explains each value.
func (p *planner) minISRSteps(byValue map[int][]topicLayout, reason func(int) string) (steps []procedure.Step) {
	for _, n := range slices.Sorted(maps.Keys(byValue)) {
		for _, step := range p.topicSteps(settingNamed(MinISR), fmt.Sprintf("%s=%d", MinISR, n), byValue[n]) {
			steps = append(steps, procedure.Step{Text: step.Text + " " + reason(n), Command: step.Command})
		}
	}
	return steps
}

// outageOfRestart returns a sentence about the topics that need every replica for an acks=all write, or "".
func (p *planner) outageOfRestart() string {
	var names []string
	for _, t := range p.allTopics {
		if _, gainsReplicas := p.short[t.name]; !gainsReplicas && t.replicas > 0 && max(1, t.minISR) >= t.replicas {
			names = append(names, t.name)
		}
	}
	if names == nil {
		return ""
	}
	return fmt.Sprintf(" A restart interrupts the acks=all writes to %s, unless you first add a spare replica.", english.Few(names, procedure.MaxNames))
}
