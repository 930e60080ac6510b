package web_test

import (
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"mc/internal/check/specfile"
	"mc/internal/teaching/web"
	"mc/internal/test/testtier"
	"mc/model"
)

// In each row, a trace violates several properties. The request "example" runs mc check.
func TestScreensShowTheViolationThatCheckPrints(t *testing.T) {
	testtier.Long(t)
	const (
		script, search     = "kafka-10101-broken", "kip-101-data-loss"
		loss, recovery, hw = "committed-on-leader", "recovered-is-durable", "hw-within-maximal-isr"
	)
	for _, row := range []struct {
		name, spec      string
		check, expected []string
		want            string
	}{
		{"both expected", script, []string{recovery, loss}, []string{recovery, loss}, loss},
		{"unexpected loss", script, []string{recovery, loss}, []string{recovery}, loss},
		{"expected loss", script, []string{recovery, loss}, []string{loss}, recovery},
		{"unchecked loss", script, []string{recovery}, nil, recovery},
		{"nothing checked", "divergence-after-power-failure-broken", nil, nil, loss},
		{"search with an unexpected loss", search, []string{hw, loss}, []string{hw}, loss},
		{"search without expectations", search, []string{hw, loss}, nil, loss},
	} {
		t.Run(row.name, func(t *testing.T) {
			spec, err := kafkaSuite.Embedded(row.spec)
			if err != nil {
				t.Fatal(err)
			}
			spec.Check, spec.Expect = row.check, map[string]specfile.Expectation{}
			for _, name := range row.expected {
				spec.Expect[name] = specfile.Expectation{Verdict: model.Violated}
			}
			e, place := web.New(kafkaSuite, ""), web.Place{Spec: row.spec}
			e.Own, e.Workers = spec, 1

			printed, steps := violationOf(t, e, web.Question{Op: "example", Place: place})
			if row.check != nil && printed != row.want { // Without a check, the result is the whole script and names no property.
				t.Errorf("mc check prints %q, want %s", printed, row.want)
			}
			if row.spec == script { // The whole script violates both properties.
				steps = answer[web.Setting](t, e, web.Question{Op: web.AskPlace, Place: place, Brief: true}).Steps
			}
			if got, _ := violationOf(t, e, web.Question{Op: "explain", Place: place, Steps: steps, Brief: true}); got != row.want {
				t.Errorf("the browser explains %q, want %s", got, row.want)
			}
			compared := answer[web.Worlds](t, e, web.Question{Op: web.AskWorlds, Place: place, Steps: steps})
			if got := compared.Ends[0].Claim; got != row.want {
				t.Errorf("Compare versions tests %q, want %s", got, row.want)
			}
		})
	}
}

func TestModuleShowsItsEarliestViolation(t *testing.T) {
	for _, row := range []struct{ invariants, want string }{
		{"A == n < 3  B == n < 1", "B"},
		{"A == n < 2  B == n < 2", "A"},
		{"A == n < 2  B == <<TRUE, TRUE>>[n + 1]", "A"}, // B has no value if A is false.
		{"A == <<TRUE, TRUE>>[n + 1]  B == n < 1", "B"},
		{"A == <<TRUE, TRUE>>[n + 1]  B == n < 2", ""}, // The evaluation error comes first.
		{"A == [][n' < 2]_n  B == [](n < 2)", "B"},
		{"A == [][n' < 1]_n  B == [](n < 2)", "A"},
		{"A == [][<<TRUE, TRUE>>[n' + 1]]_n  B == [](n < 2)", "B"},
		{"A == [][n' < 2]_n  B == [](<<TRUE, TRUE>>[n + 1])", ""},
	} {
		config := "INVARIANT A B"
		if strings.Contains(row.invariants, "[]") {
			config = "PROPERTY A B"
		}
		e := exploreCounter(t, row.invariants, config)
		q := web.Question{Op: "explain", Place: web.Place{Spec: e.Own.Name}, Steps: []string{"Inc", "Inc", "Inc"}, Brief: true}
		if row.want == "" {
			if _, err := e.Answer(t.Context(), q, nil); err == nil || !strings.Contains(err.Error(), "outside the domain") {
				t.Errorf("%s: the error is %v, want an evaluation error", row.invariants, err)
			}
		} else if got, _ := violationOf(t, e, q); got != row.want {
			t.Errorf("%s: the browser explains %q, want %s", row.invariants, got, row.want)
		}
	}
}

func TestPropertyWithoutValueHidesNoViolation(t *testing.T) {
	// A and D have no value in the last state, and C has none in the state before it.
	const invariants = "A == <<TRUE, TRUE>>[n + 1]  B == n < 2  C == [i \\in {0, 2} |-> TRUE][n]  D == A"
	e := exploreCounter(t, invariants, "INVARIANT A B C D")
	for from := range 3 {
		q := web.Question{Op: web.AskAt, Place: web.Place{Spec: e.Own.Name}, Steps: []string{"Inc", "Inc"}, From: from}
		at := answer[web.At](t, e, q)
		if len(at.Claims) != 2 || at.Claims[0].Name != "B" || !at.Claims[0].Decided || at.Claims[1].Decided {
			t.Errorf("from step %d: the results are %+v, want that B is violated and C is not", from, at.Claims)
		}
		for name, want := range map[string]bool{"A": true, "C": false, "D": true} {
			if strings.Contains(at.Failure, name+" has no value") != want {
				t.Errorf("from step %d: the failure is %q; should it name %s: %t", from, at.Failure, name, want)
			}
		}
	}
}

// exploreCounter opens a module whose action Inc increments n.
func exploreCounter(t *testing.T, definitions, config string) *web.Engine {
	t.Helper()
	base := filepath.Join(t.TempDir(), "M")
	for extension, text := range map[string]string{
		".tla": "---- MODULE M ----\nEXTENDS Naturals\nVARIABLE n\nInit == n = 0\nInc == n' = n + 1\n" + definitions + "\n====\n",
		".cfg": "INIT Init NEXT Inc " + config,
	} {
		if err := os.WriteFile(base+extension, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	e := web.New(puzzles(), "")
	e.Own = specfile.ForModule(base + ".tla")
	return e
}

func violationOf(t *testing.T, e *web.Engine, q web.Question) (property string, steps []string) {
	t.Helper()
	var reply struct {
		Error  string
		Answer struct {
			Violated string
			Film     pageFilm
		}
	}
	text, err := json.Marshal(q)
	if err != nil {
		t.Fatal(err)
	}
	e.Serve(t.Context(), text, func(line []byte) { err = json.Unmarshal(line, &reply) })
	if err != nil || reply.Error != "" {
		t.Fatalf("%s: %v %s", q.Op, err, reply.Error)
	}
	return reply.Answer.Violated, reply.Answer.Film.Steps
}
