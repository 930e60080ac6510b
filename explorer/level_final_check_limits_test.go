package explorer_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"mc/explorer"
	"mc/explorer/internal/limit"
	"mc/internal/test/testtier"
	"mc/model"
	"mc/model/transition"
	"mc/traces"
)

// A wide fan has levels of 1, 300 and 18,000 states. Each property but the first fails in one state of level 3.
const wideFanViolations = 12

func wideTLAFan(t *testing.T) *transition.System {
	module, names := strings.NewReplacer("..3 ", "..60 ", "..3\n", "..60\n", "====", "").Replace(fanModule), "Typed"
	for i := 1; i <= wideFanViolations; i++ {
		module += fmt.Sprintf("P%d == x # %d \\/ y # %d\n", i, 25*i, 5*i)
		names += fmt.Sprint(" P", i)
	}
	return loadFan(t, module+"====", names)
}

func wideGoFan(*testing.T) *transition.System {
	var properties []model.Property[fanPoint]
	for i := uint16(1); i <= wideFanViolations; i++ {
		properties = append(properties, forbidInFan(fmt.Sprint("P", i), func(s fanPoint) bool { return s == fanPoint{25 * i, 5 * i} }))
	}
	return goFanOf(60, properties...)
}

func TestFinalCheckMergesSeveralRanges(t *testing.T) {
	testtier.Long(t)
	for language, fan := range map[string]func(*testing.T) *transition.System{"Go": wideGoFan, "TLA+": wideTLAFan} {
		t.Run(language, func(t *testing.T) {
			var in explorer.Injector
			opt := limitedFan{language: language, place: "disk", workers: 2}.options().WithPortions(3000)
			m := injecting(fan(t), func() { in.Limits().HaltAt(limit.Time) })
			r, err := in.Check(t.Context(), m, opt)
			if err != nil || r.States.Depth != 2 || !in.OnDisk() {
				t.Fatalf("got %+v and the error %v", r, err)
			}
			for _, p := range r.Properties[1:] {
				if p.Verdict != model.Violated {
					t.Fatalf("%s is %s", p.Name, p.Verdict)
				}
				if _, err := traces.RecordSystem(m, p.Path, traces.Meta{Property: p.Name, Verdict: p.Verdict}); err != nil {
					t.Error(err)
				}
			}
			opt.Resume = true
			r, err = explorer.CheckSystem(t.Context(), injecting(fan(t), func() {}), opt)
			if err != nil || r.States.Generated != 18301 || !slices.Equal(r.States.Levels, []uint64{1, 300, 18000}) {
				t.Errorf("the resumed search gives %+v and the error %v", r, err)
			}
		})
	}
}

func TestResultNamesTheLimitThatLeftStatesUnchecked(t *testing.T) {
	for _, opt := range []explorer.Options{{MaxStates: 200}, {MaxDepth: 2}} {
		for _, want := range []explorer.ReasonKind{explorer.Timeout, explorer.Memory} {
			synctest.Test(t, func(t *testing.T) {
				var in explorer.Injector
				opt.Workers, opt.Timeout = 1, time.Second
				r, err := in.Check(t.Context(), injecting(tlaFan(t), func() {
					if want == explorer.Timeout {
						time.Sleep(time.Minute)
					} else {
						in.Limits().Abort()
					}
				}), opt)
				if err != nil {
					t.Fatal(err)
				}
				if len(r.Cut.Reasons) != 2 || r.Cut.Reasons[0].Kind != want {
					t.Errorf("the search was stopped by %v, want %v first", r.Cut.Reasons, want)
				}
			})
		}
	}
}

func TestFinalCheckKeepsTheGracePeriod(t *testing.T) {
	const timeout, perCheck = 20 * time.Second, 100 * time.Millisecond
	for place, grace := range map[string]time.Duration{"memory": time.Second / 2, "directory": 5 * time.Second, "disk": 5 * time.Second} {
		synctest.Test(t, func(t *testing.T) {
			slow := injecting(tlaFan(t), func() {}).Edit(func(m *transition.System) {
				m.Properties = slices.Clone(m.Properties[:1])
				typed := m.Properties[0].State
				m.Properties[0].State = func(s transition.Ptr) error {
					time.Sleep(perCheck)
					return typed(s)
				}
			})
			opt, began := limitedFan{language: "TLA+", place: place, workers: 1}.options(), time.Now()
			opt.Timeout = timeout
			if _, err := explorer.CheckSystem(t.Context(), slow, opt); err != nil {
				t.Fatal(err)
			}
			if late := time.Since(began) - timeout; late < 0 || late > grace+time.Second {
				t.Errorf("%s: the search ended %v after its timeout", place, late)
			}
		})
	}
}
