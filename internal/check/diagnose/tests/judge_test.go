package diagnose_test

import (
	"context"
	"os"
	"strings"
	"testing"

	"mc/explorer"
	"mc/internal/check/diagnose"
	"mc/internal/check/registry"
	"mc/internal/tla"
	"mc/model"
	"mc/traces"
)

// fork is a model that stops in state 1 or 2. The constant named after a state makes it a destination.
var fork = registry.Of(model.Template[uint8]{
	Name: "fork", Doc: "A fork with two ends.",
	Constants: func(map[string]string) ([]model.Constant, error) {
		return []model.Constant{
			{Name: "one", Doc: "State 1 is a destination.", Switch: true, Default: "off"},
			{Name: "two", Doc: "State 2 is a destination.", Switch: true, Default: "off"},
		}, nil
	},
	New: func(v model.Values) (*model.Model[uint8], error) {
		move := func(name string, to uint8) model.Rule[uint8] {
			return model.Rule[uint8]{Name: name, Doc: "The walker turns.", Expand: func(s *uint8, out *model.Steps[uint8]) {
				if *s == 0 {
					*out.Step() = to
				}
			}}
		}
		arrived := func(s *uint8) bool { return *s == 1 && v.On("one") || *s == 2 && v.On("two") }
		return &model.Model[uint8]{
			Name: "fork", Init: func(add func(uint8)) { add(0) },
			Rules:      []model.Rule[uint8]{move("Left", 1), move("Right", 2)},
			Properties: []model.Property[uint8]{model.Guarantee("arrives", "The walker arrives.", arrived)},
			Fairness:   []*model.Fairness[uint8]{{Name: "moves", Doc: "The walker moves.", Conditions: []model.Condition[uint8]{model.Weak[uint8]("Left")}}},
		}, nil
	},
})

// judged returns the replay of a trace on a changed model, with its verdict.
func judged(t *testing.T, models registry.Models, r diagnose.Rules, f *traces.File) (c *traces.Comparison, change diagnose.Change, err error) {
	own, err := diagnose.Owner(models, f)
	if err == nil {
		c, err = r.Compare(models, f)
	}
	if err == nil && !c.Broken[1] {
		change, err = diagnose.ChangeFor(r, models, own, f)
	}
	if err == nil {
		diagnose.Judge(t.Context(), c, change, nil)
	}
	return c, change, err
}

func TestJudgeSearchesForOtherCycles(t *testing.T) {
	out, err := fork.Check(t.Context(), registry.Job{Set: map[string]string{"two": "on"},
		Options: explorer.Options{Workers: 1, Check: []string{"arrives"}, Fairness: "moves"}})
	if err != nil {
		t.Fatal(err)
	}
	models := registry.Models{fork}
	for two, remains := range map[string]bool{"on": false, "off": true} {
		r := diagnose.Rules{Set: []diagnose.Value{{Name: "one", Text: "on"}, {Name: "two", Text: two}}}
		c, _, err := judged(t, models, r, out.Properties[0].Trace)
		if err != nil {
			t.Fatal(err)
		}
		if c.Remains != remains || c.Confirmed == remains {
			t.Errorf("two=%s: remains %v, confirmed %v, caveat %q", two, c.Remains, c.Confirmed, c.Caveat)
		}
	}
}

// An explanation has its own time limit, even after an interrupt. A search that decides the result does not.
func TestJudgeHasTheLimitsOfTheCommand(t *testing.T) {
	t.Chdir(t.TempDir())
	load := func(step string) *registry.Entry {
		for name, text := range map[string]string{
			"M.tla": "---- MODULE M ----\nEXTENDS Naturals\nVARIABLE x\nInit == x = 0\nNext == x' = x + " + step + "\nInv == x # 1\n====\n",
			"M.cfg": "INIT Init NEXT Next INVARIANT Inv",
		} {
			if err := os.WriteFile(name, []byte(text), 0o600); err != nil {
				t.Fatal(err)
			}
		}
		spec, err := tla.Load("M.tla", tla.Options{})
		if err != nil {
			t.Fatal(err)
		}
		return registry.OfModule(spec)
	}
	out, err := load("1").Check(t.Context(), registry.Job{Options: explorer.Options{Workers: 1, Check: []string{"Inv"}}})
	if err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	c := &traces.Comparison{File: out.Properties[0].Trace, Parting: 1, Broken: [2]bool{true}}
	diagnose.Judge(ctx, c, diagnose.ModuleChange(c.File, load("2"), nil, false), nil)
	if !c.Inconclusive() || !strings.Contains(c.Caveat, "interrupt") {
		t.Errorf("caveat %q, evidence %q; want an interrupted search", c.Caveat, c.Evidence)
	}
}
