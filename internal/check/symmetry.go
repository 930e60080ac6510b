package check

// This file tells the user of a long search about a SYMMETRY that would shorten it, or that mc must drop.

import (
	"strings"
	"sync"
	"time"

	"mc/explorer"
	"mc/internal/base/builtin"
	"mc/internal/base/sourcefs"
	"mc/internal/base/term"
	"mc/internal/check/specfile"
	"mc/internal/report"
	"mc/model"
	"mc/model/transition"
)

// A search is long once it has this many states, or has taken this much time.
const (
	longStates = 100_000
	longTime   = 5 * time.Second
)

// A symmetryHint gives the hint on its first call, if there is one. It is nil if none can apply.
type symmetryHint func()

func (c *Checker) newSymmetryHint(q request) symmetryHint {
	module, s := q.Entry.Module(), q.Spec
	// Scripts, disabled actions and controls can name model values outside the module.
	mayNameValues := s.Script() != nil || s.Incident != "" || len(s.Without) > 0 || len(s.Controls) > 0
	leavesSymmetryOpen := module != nil && s.Symmetry == specfile.Unset
	if !q.hintsSymmetry || !leavesSymmetryOpen || mayNameValues {
		return nil
	}
	return sync.OnceFunc(func() {
		source := module.System().Source
		if !isEditable(source.Module) || !isEditable(source.Config) {
			return
		}
		if d := source.UnusedSymmetry(); d != nil {
			module, config := term.Visible(source.Module), term.Visible(source.Config)
			if source.Module == source.Config {
				module, config = "the module in "+module, "the CONFIG section of "+config
			}
			if _, isRepeated := c.hinted.LoadOrStore([3]string{s.Name, module, config}, true); isRepeated {
				return
			}
			c.notifyf(Hint, "the model values within %s are interchangeable, so a new search with SYMMETRY needs up to %d times fewer states.\n"+
				"Add to %s, above its closing ====:\n    %s\nAdd to %s:\n    SYMMETRY %s\n"+
				"This advice holds for the current constants and formulas, and not for liveness properties.\n"+
				"Symmetry can hide an evaluation error that depends on the order in which a quantifier visits these values.",
				strings.Join(d.Sets, " and within "), d.Permutations, module, strings.Join(d.Lines, "\n    "), config, d.Name)
		}
	})
}

// announceUnreduced returns explorer.Options.OnUnreduced for a request. The second search can take
// far longer than the first, so the user learns its cause and any remedy at once.
func (c *Checker) announceUnreduced(q request) func(asymmetry string) {
	if !q.hintsSymmetry {
		return nil
	}
	return func(asymmetry string) {
		if _, isRepeated := c.hinted.LoadOrStore([2]string{q.Spec.Name, asymmetry}, true); !isRepeated {
			c.notifyf(Hint, "mc now searches %s again without its SYMMETRY, because %s.", term.Visible(q.Spec.Name), term.Visible(asymmetry))
		}
	}
}

// isEditable reports whether a path names one of the user's own files.
func isEditable(path string) bool {
	_, err := sourcefs.Stat(path)
	return err == nil && !builtin.Is(path) && !transition.IsSourceCopy(path)
}

// during returns a progress function that calls show, which may be nil, and gives the hint once the search is long.
// If one formula makes the search slow, its result has better advice.
func (give symmetryHint) during(show func(explorer.Progress)) func(explorer.Progress) {
	if give == nil {
		return show
	}
	return func(p explorer.Progress) {
		if isLong := p.States >= longStates || p.Elapsed >= longTime; isLong && !p.Slow {
			give()
		}
		if show != nil {
			show(p)
		}
	}
}

// after gives the hint if a search without a violation was long, or stopped at a limit, and has no better advice.
func (give symmetryHint) after(out *report.Outcome) {
	isLarge := out.States.Distinct >= longStates || len(out.Cut.Reasons) > 0
	if give != nil && out.Verdict != model.Violated && isLarge && out.Run.Bottlenecks == "" {
		give()
	}
}
