package explorer_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"mc/explorer"
	"mc/explorer/internal/runs/runstest"
	"mc/internal/test/testtier"
)

// referenceWithin returns the causes and traces of a search that ends when it discovers a state beyond the limit.
func referenceWithin(events []referenceEvent, opt explorer.Options) (end searchEnd) {
	events = slices.DeleteFunc(slices.Clone(events), func(e referenceEvent) bool { return e.states > opt.MaxStates })
	if opt.StopAtFirst && len(events) > 0 {
		return events[0].searchEnd
	}
	for _, name := range opt.Check {
		if i := slices.IndexFunc(events, func(e referenceEvent) bool { return e.Cause == name }); i >= 0 {
			end.Cause += name
		}
	}
	return end
}

// The result under a state limit is that of the reference, however the search divides and stores its levels.
func TestStateLimitAgainstReference(t *testing.T) {
	const nodes, initial = 90, 5
	for seed := range testtier.Few(testtier.Pick[uint64](16, 160)) {
		m, random, mode := randomInterpreted(seed, nodes), rand.New(rand.NewPCG(seed, 3)), (seed+seed/4)%4
		m.rarity, m.noErrors = []uint32{200, 30, 30, 100}[mode], mode == 1 || mode == 2
		events, _ := m.events(false)
		saved, resume := runstest.NewMemory(), false
		for limit := uint64(initial); limit <= nodes; limit++ {
			search := func(opt explorer.Options) (_ searchEnd, counts string, checkpoint bool) {
				opt.MaxStates, opt.StopAtFirst, opt.KeepGoing, opt.Continue = limit, mode == 0, mode >= 2, mode == 2
				end, r, err := m.search(opt)
				if err != nil {
					t.Fatalf("%+v, limit %d: %v", m, limit, err)
				}
				want := referenceWithin(events, opt)
				if (opt.StopAtFirst || m.noErrors) && end.Cause != want.Cause || opt.StopAtFirst && !slices.Equal(end.Trace, want.Trace) {
					t.Fatalf("%+v, limit %d: got %v, want %v", m, limit, end, want)
				}
				counts = fmt.Sprint(r.Verdict, r.Complete, r.States, r.Cut, r.Deadlocks, r.Actions)
				for _, p := range r.Properties {
					counts += fmt.Sprint(p.Verdict, p.Breaks)
				}
				return end, counts, r.Checkpoint != ""
			}
			want, wantCounts, _ := search(m.options(1).WithPortions(1))
			compare := func(name string, opt explorer.Options) (checkpoint bool) {
				got, counts, checkpoint := search(opt.WithPortions(1 << random.IntN(7)))
				if diff := cmp.Diff(want, got) + cmp.Diff(wantCounts, counts); diff != "" {
					t.Fatalf("%+v, limit %d, %s, %d workers:\n%s", m, limit, name, opt.Workers, diff)
				}
				return checkpoint
			}
			opt := m.options(1 + random.IntN(3))
			switch limit % 4 {
			case 0:
				compare("memory", opt)
			case 1:
				compare("narrow levels", opt.WithNarrowLevels())
			case 2:
				opt.Store = explorer.StoreFP128
				compare("fingerprints", opt)
			case 3:
				compare("spilled", m.inDirectory(runstest.NewMemory(), opt.Workers, true))
			}
			opt = m.inDirectory(saved, opt.Workers, random.IntN(3) == 0)
			opt.Resume = resume
			if resume = compare("resumed", opt); !resume {
				break // The search has ended within the limit.
			}
		}
	}
}
