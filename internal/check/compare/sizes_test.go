package compare

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"mc/explorer"
	"mc/internal/check"
	"mc/internal/check/load"
	"mc/internal/check/modes"
	"mc/internal/check/registry"
	"mc/internal/report"
	"mc/internal/test/testtier"
	"mc/invariants/kafka"
	"mc/model"
	cluster "mc/model/kafka"
	"mc/model/kafka/script"
	"mc/model/transition"
	"mc/specs"
)

func runTable(t testing.TB, host load.Host, columns []modes.Question, values map[string]int) Table {
	table := must(Plan(host, columns, values))
	must(table, table.Load(t.Context(), host, explorer.Options{}))
	return must(table, table.Run(t.Context(), host, 0, nil))
}

// If min ISR is below the number of replicas, every guarantee fails exactly where the theorem ends.
func TestTablesOfEverySize(t *testing.T) {
	testtier.Long(t)
	for _, size := range testtier.Pick([][2]int{{4, 1}, {5, 3}}, [][2]int{{3, 1}, {3, 2}, {4, 1}, {4, 2}, {4, 3}, {5, 1}, {5, 2}, {5, 3}, {5, 4}}) {
		table := runTable(t, testHost(t), nil, map[string]int{"replicas": size[0], "min-isr": size[1]})
		if last := table[len(table)-1][2]; last.count(model.Violated) == 0 || !table.Complete() || table.HasOmissions() {
			t.Errorf("%v: the table is incomplete, or elr mode never fails", size)
		}
		if text := textOf(table, report.Style{}); strings.Count(text, "\n  no crash") != 1 {
			t.Errorf("%v: the guarantees do not share one table:\n%s", size, text)
		}
		for _, c := range table.Cells() {
			power, want := c.Values["power-failures"], model.Violated
			if c.Column() != "legacy" && (power == 0 || c.Column() == "elr" && power+c.Values["crashes"] < size[1]) {
				want = model.Holds
			}
			for _, g := range c.Catalog.Guarantees {
				p := c.Result(g)
				if cited := c.evidence(p) == "cited-theorem"; p.Verdict != want || cited != (want == model.Holds && size[0] > 3) {
					t.Errorf("%v %s: %s %s by %s, want %s", size, c.Name(), p.Name, p.Verdict, c.evidence(p), want)
				} else if want == model.Violated {
					must(c.Target.Entry.Replay(p.Trace))
				}
			}
		}
	}
}

// The exhaustive search is the oracle of the restricted one, also with returning brokers.
func TestRestrictedSearchFindsTheSameFailures(t *testing.T) {
	cells := slices.Concat(row(t, 2, 1, 0, 1), row(t, 2, 2, 0, 1))
	if !testtier.Quick() {
		cells = grid(t)
	}
	for _, c := range cells {
		q := c.Target
		if c.Values["replicas"] < 3 && !testtier.Quick() {
			q.Job.Set["session_recoveries"] = "1"
		}
		got, want := must(check.SearchRestricted(t.Context(), q, c.Catalog.RestrictedStates)), must(q.Entry.Check(t.Context(), q.Job))
		for i, p := range got.Properties {
			if fails := want.Properties[i].Trace != nil; fails != (p.Trace != nil) || !fails && p.Verdict != model.Inconclusive || got.Exhaustive {
				t.Errorf("%v: %s is %s, and %s in an exhaustive search", c.Args(""), p.Name, p.Verdict, want.Properties[i].Verdict)
			}
		}
	}
}

func TestReturningBrokersRevealDivergence(t *testing.T) {
	testtier.Long(t)
	for minIsr := 2; minIsr <= 3; minIsr++ {
		c := row(t, 3, minIsr, 0, 0)[0]
		search(t, c)
		if p := c.Result(c.Catalog.Guarantees[2]); p.Verdict != model.Violated || p.Wider == nil {
			t.Errorf("min ISR %d: %s %s", minIsr, p.Name, p.Verdict)
		}
	}
}

func TestCitationMatchesTheModule(t *testing.T) {
	catalog, _ := testHost(t).ModesOf("kafka")
	citation := catalog.Citation
	if digest := must(citation.Current(specs.Files)); digest != citation.Digest {
		t.Errorf("the proved files have changed; write the digest %s into %s, and run mc compare --replicas 4 --strict", digest, modes.File)
	}
}

func checkUncited(t *testing.T, host load.Host, why string) {
	t.Helper()
	table := runTable(t, host, []modes.Question{{Mode: "epoch"}}, map[string]int{"replicas": 5, "min-isr": 3, "crashes": 0})
	if text := textOf(table, report.Style{}); table[0][0].count(model.Holds) > 0 || table.Complete() || table.Stopped() || !strings.Contains(text, why) {
		t.Errorf("the table does not say %q:\n%s", why, text)
	}
}

func TestCellLosesItsVerdictsWithoutItsProof(t *testing.T) {
	testtier.Long(t)
	host := testHost(t)
	table := runTable(t, host, []modes.Question{{Mode: "epoch"}}, map[string]int{"replicas": 4, "crashes": 0})
	c := table[0][0]
	if !c.isCited() || c.count(model.Holds) != len(c.Guarantees()) {
		t.Fatal("no theorem answers the cell")
	}
	ctx, interrupt := context.WithCancel(t.Context())
	interrupt()
	must(table, table.Prove(ctx, host, 1, nil))
	if text := textOf(table, report.Style{}); c.count(model.Holds) > 0 || table.Complete() || !strings.Contains(text, "The proof did not pass") {
		t.Errorf("the cell keeps a verdict:\n%s", text)
	}
}

func TestEditedModuleIsNotCited(t *testing.T) {
	host, files := testHost(t), fstest.MapFS{}
	for _, name := range slices.Concat(must(fs.Glob(specs.Files, "help/*.*")), must(fs.Glob(specs.Files, "tla/*.*"))) {
		files[name] = &fstest.MapFile{Data: []byte(strings.Replace(string(must(fs.ReadFile(specs.Files, name))), "Leo(f) >= hw[l]", "TRUE", 1))}
	}
	host.Suite.Specs.Files = files
	checkUncited(t, host, "the built-in module differs")
}

func TestBrokenModelIsNotCited(t *testing.T) {
	testtier.Long(t)
	host, template := testHost(t), *kafka.Template
	skip := "skip_divergence_check"
	template.New = func(v model.Values) (*model.Model[cluster.State], error) {
		v = maps.Clone(v)
		v[skip] = 1
		return kafka.Template.New(v)
	}
	host.Suite.Models = registry.Models{registry.OfLanguage(template, script.Language())}
	checkUncited(t, host, "this smaller search of the model fails")
}

// The unreduced model passes the smaller search, but the failed audit shows that it is not the model of the theorem.
func TestModelThatFailsItsAuditIsNotCited(t *testing.T) {
	testtier.Long(t)
	host, template := testHost(t), *kafka.Template
	template.New = func(v model.Values) (*model.Model[cluster.State], error) {
		v = maps.Clone(v)
		v["records"] = 1 // This keeps the unreduced search short.
		m, err := kafka.Template.New(v)
		if err == nil && transition.Of(m).Abstraction() != nil {
			transition.Of(m).Abstraction().AuditState = func(transition.Ptr, int) error { return errors.New("an edit") }
		}
		return m, err
	}
	host.Suite.Models = registry.Models{registry.OfLanguage(template, script.Language())}
	checkUncited(t, host, "passes only without")
}

// The edit commits with two ISR members whatever min ISR is, so the smaller search cannot see it.
func TestModelThatFailsOnlyAtSizeIsNotCited(t *testing.T) {
	testtier.Long(t)
	host, template := testHost(t), *kafka.Template
	template.New = func(v model.Values) (*model.Model[cluster.State], error) {
		if v = maps.Clone(v); v["min_insync_replicas"] > 2 {
			v["broker_min_insync_replicas"] = 2
		}
		return kafka.Template.New(v)
	}
	host.Suite.Models = registry.Models{registry.OfLanguage(template, script.Language())}
	table := runTable(t, host, []modes.Question{{Mode: "elr"}}, map[string]int{"replicas": 4, "min-isr": 3, "crashes": 0})
	if text := textOf(table, report.Style{}); table[0][0].count(model.Holds) > 0 || !strings.Contains(text, "a random walk") {
		t.Errorf("the table cites the theorem:\n%s", text)
	}
}

// The edit needs more session expirations than the cell's own search has.
func TestSearchedCellIsGuarded(t *testing.T) {
	testtier.Long(t)
	for _, edited := range []bool{false, true} {
		host, template := testHost(t), *kafka.Template
		template.New = func(v model.Values) (*model.Model[cluster.State], error) {
			if v = maps.Clone(v); edited && v["session_expirations"] > 5 {
				v["broker_min_insync_replicas"] = 1
			}
			return kafka.Template.New(v)
		}
		host.Suite.Models = registry.Models{registry.OfLanguage(template, script.Language())}
		table := runTable(t, host, []modes.Question{{Mode: "elr"}}, map[string]int{"replicas": 2, "crashes": 0})
		c := table[0][0]
		if !c.IsCovered() || c.Proof() != nil {
			t.Fatal("the cell fails, or cites its theorem before the guard")
		}
		c.Report.Outcome.States.Distinct = walkStates
		c = CellOf(t.Context(), host, c.request, c.Report)
		if (c.Proof() == nil) != edited || strings.Contains(c.Objection, "a random walk") != edited {
			t.Errorf("edited=%v: the cell cites %v, with the objection %q", edited, c.Proof(), c.Objection)
		}
	}
}

func BenchmarkTable(b *testing.B) {
	host := testHost(b)
	for replicas := 3; replicas <= 5; replicas++ {
		for minIsr := 1; minIsr < replicas; minIsr++ {
			b.Run(fmt.Sprint(replicas, "-", minIsr), func(b *testing.B) {
				for b.Loop() {
					runTable(b, host, nil, map[string]int{"replicas": replicas, "min-isr": minIsr})
				}
			})
		}
	}
}
