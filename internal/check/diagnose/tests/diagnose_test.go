package diagnose_test

import (
	"context"
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"mc/explorer"
	"mc/internal/base/budget"
	"mc/internal/check/diagnose"
	"mc/internal/check/registry"
	"mc/model"
	"mc/traces"
)

// walk is the state of a model in which a walker can fall off a path.
type walk struct {
	Position uint8
	Fallen   bool
}

// path is a model whose walker falls at position 2, unless a switch prevents it.
var path = registry.Of(model.Template[walk]{
	Name: "path", Doc: "A path with pits.",
	Constants: func(map[string]string) (list []model.Constant, _ error) {
		for name, doc := range map[string]string{
			"net":   "The fall at position 2 is harmless.",
			"fence": "The fall at position 2 is impossible.",
			"pit":   "There is a second pit at position 4.",
			"paint": "Nothing changes.",
		} {
			list = append(list, model.Constant{Name: name, Doc: doc, Switch: true, Default: "off"})
		}
		slices.SortFunc(list, func(a, b model.Constant) int { return slices.Compare([]byte(a.Name), []byte(b.Name)) })
		return list, nil
	},
	New: func(v model.Values) (*model.Model[walk], error) {
		return &model.Model[walk]{
			Name: "path", Init: func(add func(walk)) { add(walk{}) },
			Rules: []model.Rule[walk]{
				{Name: "Walk", Doc: "The walker advances.", Expand: func(s *walk, out *model.Steps[walk]) {
					if s.Position < 9 {
						out.Step().Position++
					}
				}},
				{Name: "Fall", Doc: "The walker falls.", Fault: true, Expand: func(s *walk, out *model.Steps[walk]) {
					if s.Position == 2 && !v.On("fence") || s.Position == 4 && v.On("pit") {
						out.Step().Fallen = s.Position == 4 || !v.On("net")
					}
				}},
			},
			Properties: []model.Property[walk]{{Name: "upright", Doc: "The walker never falls.", State: func(s *walk) error {
				if s.Fallen {
					return model.Wrong("the walker fell at position %d", s.Position)
				}
				return nil
			}}},
		}, nil
	},
})

func fall(t *testing.T) diagnose.Counterexample {
	t.Helper()
	out, err := path.Check(t.Context(), registry.Job{Options: explorer.Options{Workers: 1}})
	if err != nil {
		t.Fatal(err)
	}
	return diagnose.Counterexample{Entry: path, Trace: out.Properties[0].Trace}
}

func TestDiagnoseUnderSmallMemoryLimits(t *testing.T) {
	for _, memory := range []uint64{0, 2 << 20, 5 << 20, 8 << 20, 16 << 20} {
		ctx, stop := budget.Start(t.Context(), budget.Limits{Memory: memory, Metered: true})
		d, err := diagnose.Diagnose(ctx, fall(t), slices.Values([]diagnose.Fix{on("paint"), on("net")}))
		stop()
		if err != nil || d == nil || d.Index != 1 {
			t.Errorf("a limit of %d bytes: got %+v, %v; want the net", memory, d, err)
		}
	}
}

func TestDiagnoseStopsAtALimit(t *testing.T) {
	full, cancel := context.WithCancelCause(t.Context())
	cancel(&budget.Exceeded{Memory: 16 << 20})
	late, stop := budget.Start(t.Context(), budget.Limits{Time: time.Second, Spent: time.Hour})
	defer stop()
	interrupted, interrupt := context.WithCancel(t.Context())
	interrupt()
	for limit, ctx := range map[string]context.Context{"memory": full, "time": late, "interrupt": interrupted} {
		var warnings []string
		c := fall(t)
		c.Warn = func(text string) { warnings = append(warnings, text) }
		d, err := diagnose.Diagnose(ctx, c, slices.Values([]diagnose.Fix{on("net"), on("net", "paint")}))
		if d != nil || err != nil || len(warnings) != 1 || !strings.Contains(warnings[0], limit) {
			t.Errorf("got %+v, %v and the warnings %q; want no fix and one warning about %s", d, err, warnings, limit)
		}
	}
}

func on(switches ...string) (fix diagnose.Fix) {
	for _, name := range switches {
		fix.Rules.Set = append(fix.Rules.Set, diagnose.Value{Name: name, Text: "on"})
	}
	return fix
}

func TestDiagnose(t *testing.T) {
	type fixes = []diagnose.Fix
	suspected := func(f diagnose.Fix) diagnose.Fix { f.Preferred = true; return f }
	lastResort := func(f diagnose.Fix) diagnose.Fix { f.LastResort = true; return f }
	mitigation := func(f diagnose.Fix) diagnose.Fix { f.Mitigation = true; return f }
	for _, test := range []struct {
		name       string
		candidates fixes
		want       int // index of the answer, or -1
	}{
		{"no effect", fixes{on("paint")}, -1},
		{"unknown constant", fixes{on("rope"), on("net")}, 1},
		{"first of two", fixes{on("paint"), on("net"), on("net", "paint")}, 1},
		{"fault switched off", fixes{suspected(on("fence"))}, -1},
		{"mitigation", fixes{mitigation(on("fence"))}, 0},
		{"postponed", fixes{suspected(on("net", "pit"))}, -1},
		{"postponed by a mitigation", fixes{mitigation(on("fence", "pit"))}, -1},
		{"last resort", fixes{on("net", "pit"), lastResort(on("net"))}, 1},
	} {
		t.Run(test.name, func(t *testing.T) {
			d, err := diagnose.Diagnose(t.Context(), fall(t), slices.Values(test.candidates))
			if err != nil || (d == nil) != (test.want < 0) || d != nil && d.Index != test.want {
				t.Errorf("got %+v, %v; want candidate %d", d, err, test.want)
			}
		})
	}
}

func TestTraceThatDoesNotReplay(t *testing.T) {
	c := fall(t)
	c.Trace.Constants = map[string]string{"fence": "on"}
	if d, err := diagnose.Diagnose(t.Context(), c, slices.Values([]diagnose.Fix{on("net")})); d != nil || !errors.As(err, new(*traces.Divergence)) {
		t.Errorf("got %+v, %v; want a divergence", d, err)
	}
}
