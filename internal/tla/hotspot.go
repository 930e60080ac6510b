package tla

// This file names the expression that takes most of the work of a slow search.

import (
	"fmt"
	"slices"
	"strings"

	"mc/internal/base/english"
	"mc/internal/tla/eval"
	"mc/internal/tla/value"
)

// hotspot profiles the formulas of a burden. The result is empty if p is nil,
// or if the profile does not resemble the work of the search.
func (p *probe) hotspot(b *burden) (none eval.Hotspot) {
	// The search may have spent far less on an expression, because it had cached or compiled it.
	const maxExcess = 16
	if p == nil {
		return none
	}
	a, states := p.spec.accounts[b.account], slices.Clone(p.states)
	profile, err := p.machine(2).NewProfile(a.formulas)
	if err != nil {
		return none
	}
	if b.account == initAccount {
		states = []eval.State{nil}
	}
	p.random.Shuffle(len(states), func(i, j int) { states[i], states[j] = states[j], states[i] })
	warmUp := (len(states) + 1) / 2
	evaluations, completed := p.evaluateAll(profile, a, states[:warmUp])
	if completed > 0 && len(states) > warmUp { // The first evaluations have also filled the caches.
		profile.Reset()
		evaluations, _ = p.evaluateAll(profile, a, states[warmUp:])
	}
	if evaluations == 0 || profile.Work()/evaluations > maxExcess*b.perState {
		return none
	}
	return profile.Hotspot(0.5 / b.share)
}

// evaluateAll adds states to a profile for one phase. It returns the evaluations that began, and those that ended without an error.
func (p *probe) evaluateAll(profile *eval.Profile, a account, states []eval.State) (evaluations, completed int64) {
	isOver := p.beginPhase(phaseWork / 2)
	for _, state := range states {
		var next eval.State
		if a.ofSteps {
			next = p.step(state, func(eval.State) bool { return false })
		}
		if isOver() {
			break
		}
		if a.ofSteps && next == nil {
			continue
		}
		if evaluations++; profile.Evaluate(state, next) == nil {
			completed++
		}
	}
	return evaluations, completed
}

// describeBurden returns a sentence of at most two lines. It returns "" if it could only name the next-state relation.
func describeBurden(name string, b *burden, hot eval.Hotspot) string {
	const maxExcerpt, minExcerpt = 60, 20
	switch {
	case b.needsLargeSet && hot.Elements < eval.ManyElements:
		return ""
	case hot.Action != nil:
		name = fmt.Sprintf("the action %s (%s)", hot.Action.Name, location(hot.Action.Span))
	case b.account == nextAccount && hot.Elements < eval.ManyElements:
		return ""
	}
	text := "most of the work is in " + name
	if !hot.Span.IsValid() {
		return text
	}
	if at := location(hot.Span); !strings.Contains(name, "("+at+")") {
		text += ", at " + at
		if hot.Definition != "" && !strings.Contains(name, " "+hot.Definition+" (") {
			text += " in " + hot.Definition
		}
	}
	if hot.Elements >= float64(value.Huge) {
		text += ", which enumerates a huge set"
	} else if hot.Elements > 1 {
		text += ", which enumerates up to " + english.Quantity(int64(hot.Elements), "value")
	}
	if room := min(maxExcerpt, maxSentence-len(text)-len(": ...")); room >= minExcerpt {
		text += ": " + withoutComments(hot.Span).Summary(room)
	}
	return text
}
