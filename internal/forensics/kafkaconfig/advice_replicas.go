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
	showsMinISR := t.minISR > 0 && (!t.mayBeAbsent || t.isResource && t.own[MinISR])
	return showsMinISR && t.minISR <= max(1, t.replicas)
}

// planLowering keeps the effective min.insync.replicas of each topic constant during the reassignment.
// Afterwards, the value stays below the number of replicas. The result restores it on the topics that the steps cannot name.
func (p *planner) planLowering() (restoration []procedure.Step) {
	if p.Replicas == 0 || !p.deployment.Release.capsMinISR() {
		return nil
	}
	s, highest := settingNamed(MinISR), p.Replicas-1
	byReplicas, hasUnknown := map[int][]topicLayout{}, p.AllTopics
	for _, t := range p.short {
		switch {
		case t.replicas > 0 && t.minISR > t.replicas:
			p.setForTopic(t, MinISR, strconv.Itoa(min(t.minISR, highest)))
			if !t.own[MinISR] {
				p.setForTopic(t, MinISR, p.defaults[MinISR])
			}
			if !t.isResource { // The change is temporary.
				t.definition = ""
			}
			byReplicas[t.replicas] = append(byReplicas[t.replicas], t)
		case !t.hasEnoughReplicas():
			hasUnknown = true
		}
	}
	for _, n := range slices.Sorted(maps.Keys(byReplicas)) {
		for _, step := range p.topicSteps(s, fmt.Sprintf("%s=%d", MinISR, n), byReplicas[n]) {
			step.Text += fmt.Sprintf(" %s Skip a topic that now has more than %s.", procedure.WhyLower, english.Count(n, "replica"))
			p.Lowering = append(p.Lowering, step)
		}
	}
	if !hasUnknown {
		return nil
	}
	p.Lowering = append(p.Lowering, p.LowerMinISR())
	assignment := fmt.Sprintf("%s=%d", MinISR, highest)
	return []procedure.Step{{Text: "Set " + assignment + " for each topic whose value you set to N.", Command: p.SetForTopic("", assignment)}}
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
