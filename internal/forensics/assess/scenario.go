package assess

import (
	"cmp"
	"slices"
	"strings"

	"mc/explorer"
	"mc/internal/check/registry"
)

const (
	// orElse separates the alternatives of a step. The first enabled one is taken.
	orElse = " | "
	// nearbyStates bounds the search that continues from the end of a scenario.
	nearbyStates = 2000
	// macroDepth bounds the nesting of macros.
	macroDepth = 5
)

// expand splits a scenario into steps and replaces its macros.
func (k *Know) expand(scenario string, depth int) (steps []string) {
	for step := range strings.SplitSeq(scenario, ",") {
		step = strings.TrimSpace(step)
		name, argument, _ := strings.Cut(step, " ")
		if body, is := k.Macros[name]; is && depth < macroDepth {
			steps = append(steps, k.expand(strings.ReplaceAll(body, "$", argument), depth+1)...)
		} else if step != "" {
			steps = append(steps, step)
		}
	}
	return steps
}

// player takes steps in the model and watches one property.
type player struct {
	*registry.Session
	property string
}

func (s *search) newPlayer(h *Harm, set map[string]string) (player, error) {
	session, err := s.entryOf(h).Begin(set, nil)
	return player{session, h.name()}, err
}

func (p player) violated() bool {
	j, err := p.Judge(p.property)
	return err == nil && j.Decided
}

// play takes the steps after a prefix and reports whether it reached a violation. It
// skips disabled steps, so one scenario serves different releases and cluster sizes.
func (p player) play(prefix, steps []string) bool {
	if p.Follow(prefix) != nil {
		return false
	}
	for _, step := range steps {
		if p.violated() {
			return true
		}
		for choice := range strings.SplitSeq(step, orElse) {
			if p.Follow(append(p.Names(), choice)) == nil {
				break
			}
		}
	}
	return p.violated()
}

// shorten removes steps from a counterexample until each remaining step is necessary.
func (p player) shorten(steps []string) []string {
	for before := -1; before != len(steps); {
		before = len(steps)
		for i := len(steps) - 1; i >= 0; i-- {
			if i < len(steps) && p.play(steps[:i], steps[i+1:]) {
				steps = p.Names()
			}
		}
	}
	return steps
}

// replays reports whether exactly these steps violate the risk's property under set.
func (s *search) replays(h *Harm, set map[string]string, steps []string) bool {
	p, err := s.newPlayer(h, set)
	return err == nil && p.Follow(steps) == nil && p.violated()
}

// approach plays steps and searches the states that follow them. It returns a
// counterexample, or nil.
func (s *search) approach(h *Harm, set map[string]string, steps []string) ([]string, Ran, error) {
	p, err := s.newPlayer(h, set)
	if err != nil {
		return nil, Ran{}, err
	}
	if p.play(nil, steps) {
		return append([]string{}, p.Names()...), Ran{}, nil
	}
	seek, err := p.Seek([]string{p.property})
	if err != nil {
		return nil, Ran{}, err
	}
	way, err := seek(s.ctx, explorer.Options{Workers: 1, MaxStates: nearbyStates, Memory: explorer.NoLimit})
	if err = cmp.Or(s.ctx.Err(), err); err != nil {
		return nil, Ran{}, err
	}
	if way.Property != "" {
		return slices.Concat(p.Names(), way.Names), Ran{}, nil
	}
	return nil, Ran{States: way.Result.States, Depth: way.Result.Depth}, nil
}

// playScenario tries one scenario of a risk. If the scenario reveals a different
// cause, it is played again with that cause fixed.
func (s *search) playScenario(f *Finding, scenario []string, within Budgets) error {
	set := s.limited(s.constantsOf(f.harm, s.base), within)
	for range len(s.Harms) {
		if _, _, spent := s.work.next(nearbyStates); spent != "" || s.ctx.Err() != nil {
			s.addRun(f, Ran{Why: spent}, within)
			return s.ctx.Err()
		}
		steps, ran, err := s.approach(f.harm, set, scenario)
		if steps == nil {
			s.addRun(f, ran, within)
			return err
		}
		cause, err := s.explain(f.harm, set, steps)
		if err != nil || cause == f.harm {
			return err
		}
		if set = s.changed(set, cause.Apart); set == nil {
			break
		}
	}
	return nil
}

// addRun records a search that did not find the risk.
func (s *search) addRun(f *Finding, ran Ran, within Budgets) {
	ran.Within, ran.Events = within, s.said(within)
	f.Runs = append(f.Runs, ran)
	if ran.Why != "" {
		s.stop(ran.Why)
	}
}
