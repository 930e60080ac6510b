package tla

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"mc/explorer"
	"mc/explorer/simulate"
	"mc/internal/core"
	"mc/model/tla/internal/flat"
)

// WithTimes returns a System in whose trials compiled code takes the given multiple of the evaluator's time.
func WithTimes(sys *core.System, ratio func() float64) *core.System {
	return sys.Edit(func(sys *core.System) {
		if newRecoder := sys.NewRecoder; newRecoder != nil {
			sys.NewRecoder = func(original *core.System, reduction core.Reduction) core.Recoder {
				r := newRecoder(original, reduction).(*recoder)
				r.stopwatch = func(compiled bool, turn func()) time.Duration {
					if turn(); compiled {
						return time.Duration(ratio() * float64(time.Microsecond))
					}
					return time.Microsecond
				}
				return r
			}
		}
	})
}

// loadCounters returns a model of 65,536 states, the last of which violates Inv.
func loadCounters(t *testing.T, o Options) *Spec {
	base := filepath.Join(t.TempDir(), "Counters")
	for extension, text := range map[string]string{".cfg": "INIT Init NEXT Next INVARIANT Inv", ".tla": `---- MODULE Counters ----
EXTENDS Naturals
VARIABLE f
Init == f = [i \in 1..8 |-> 0]
Next == \E i \in 1..8 : f' = [f EXCEPT ![i] = (@ + 1) % 4]
Inv == \E i \in 1..8 : f[i] < 3
====`} {
		if err := os.WriteFile(base+extension, []byte(text), 0o666); err != nil {
			t.Fatal(err)
		}
	}
	spec, err := Load(base+".tla", o)
	if err != nil {
		t.Fatal(err)
	}
	return spec
}

func TestTimeDecidesOnlyTheEncoding(t *testing.T) {
	search := func(o explorer.Options) func(*core.System) (result, notes []string) {
		return func(sys *core.System) (result, notes []string) {
			r, err := explorer.CheckSystem(t.Context(), sys, o)
			if err != nil {
				t.Fatal(err)
			}
			for _, p := range r.Properties {
				for i := 0; p.Path != nil && i < len(p.Path.Steps); i++ {
					result = append(result, sys.Render(p.Path.Steps[i].After.Ptr()))
				}
			}
			return append(result, fmt.Sprint(r.Verdict, r.States)), r.Encoding
		}
	}
	for name, run := range map[string]func(*core.System) (result, notes []string){
		"search":      search(explorer.Options{Workers: 2}),
		"state limit": search(explorer.Options{Workers: 1, MaxStates: 60_000}),
		"simulation": func(sys *core.System) (result, notes []string) {
			r, err := simulate.WalkSystem(t.Context(), sys, simulate.Options{Walks: 3000, Depth: 20, Workers: 1})
			if err != nil {
				t.Fatal(err)
			}
			return []string{fmt.Sprint(r.Rules, r.Steps)}, r.Encoding
		},
	} {
		want, _ := run(loadCounters(t, Options{NoCompile: true}).System())
		for ratio, note := range map[float64]string{0.3: "was compiled", 1.02: "was compiled", 1.6: "evaluator is faster"} {
			got, notes := run(WithTimes(loadCounters(t, Options{}).System(), func() float64 { return ratio }))
			if diff := cmp.Diff(want, got); diff != "" || !strings.Contains(notes[0], note) {
				t.Errorf("%s with the ratio %v: %q\n%s", name, ratio, notes, diff)
			}
		}
	}
}

func TestReviews(t *testing.T) {
	ratio, fits := 0.5, true
	sys := WithTimes(loadCounters(t, Options{}).System(), func() float64 { return ratio })
	r, current := sys.NewRecoder(sys, core.Exact).(*recoder), sys
	r.perState = 1000
	for _, step := range []struct {
		name           string
		states         uint64
		ratio          float64
		fits, compiled bool
	}{
		{"first compilation", 30_000, 0.5, true, true},
		{"no memory for the evaluator's states", 100_000, 3, false, true},
		{"no trial is due", 110_000, 3, true, true},
		{"slower", 400_000, 3, true, false},
		{"too early to try again", 800_000, 0.5, true, false},
		{"faster in a longer search", 9_000_000, 0.5, true, true},
	} {
		p := oneInitialState(current)
		ratio, fits = step.ratio, step.fits
		p.States, p.Frontier, p.Workers, p.Fits = step.states, 10_000, 4, func(*core.System) bool { return fits }
		if next := r.Recode(p); next != nil {
			current = next.System
		}
		if compiled := current != sys; compiled != step.compiled {
			t.Fatalf("%s: %s", step.name, r.Notes())
		}
	}
}

func TestTrialIgnoresColdCachesAndInterruptions(t *testing.T) {
	if got := (&trial{ratios: []float64{9, 5, 3, 0.5, 40, 0.5}}).relativeTime(); got != 0.5 {
		t.Errorf("got %v", got)
	}
}

func TestTrialFindsADifference(t *testing.T) {
	sys := loadCounters(t, Options{}).System()
	r, p := sys.NewRecoder(sys, core.Exact).(*recoder), oneInitialState(sys)
	if _, err := r.CompileNow(p, 1, 100, flat.Variation{}); err != nil {
		t.Fatal(err)
	}
	r.sampler.evaluator.Properties[0].State = func(core.Ptr) error { return os.ErrInvalid }
	if !r.sampler.try(p, nil, r.current, 0).differs {
		t.Error("the trial accepted another value of the invariant")
	}
}
