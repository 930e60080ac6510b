package compare_test

import (
	"context"
	"fmt"
	"os"
	"regexp"
	"strings"
	"testing"

	"mc/explorer"
	"mc/internal/base/term"
	"mc/internal/check/compare"
	"mc/internal/check/load"
	"mc/internal/check/modes"
	"mc/internal/check/tlaload"
	"mc/internal/matrix"
	"mc/internal/report/judge"
	"mc/internal/test/testtier"
	"mc/model"
	"mc/specs"
)

// searchedTable returns the table of the Go model or of the module.
func searchedTable(t *testing.T, module bool, values map[string]int) compare.Table {
	t.Helper()
	ctx, host := context.Background(), load.Host{Suite: kafkaSuite(), OptionPrefix: "--", Version: "test", Notify: func(string) {},
		AddHint: func(err error) error { return err }, CheckOutputs: func() error { return nil }}
	host.History = matrix.NewHistory(&host.Suite, nil)
	catalog, _, err := host.Modes()
	if module {
		catalog, err = host.ModuleModes()
	}
	if err != nil {
		t.Fatal(err)
	}
	table, err := compare.PlanWith(catalog, "--", nil, values)
	if err == nil && module {
		err = table.LoadModule(ctx, host, explorer.Options{}, tlaload.Original(specs.Files, catalog.Model), "")
	} else if err == nil {
		err = table.Load(ctx, host, explorer.Options{})
	}
	if err == nil {
		err = table.Run(ctx, host, 0, nil)
	}
	if err != nil {
		t.Fatal(err)
	}
	return table
}

// Each counterexample of a table is replayed under the other modes, whose cells are the oracle.
func TestReplaysAgreeWithTheTable(t *testing.T) {
	testtier.Long(t)
	t.Chdir(t.TempDir())
	for _, module := range []bool{false, true} {
		for replicas := 2; replicas <= 3; replicas++ {
			for minIsr := 1; minIsr <= replicas; minIsr++ {
				if !testtier.Full() && replicas == 3 && (module || minIsr != 2) {
					continue
				}
				t.Run(fmt.Sprintf("module=%t,%d,%d", module, replicas, minIsr), func(t *testing.T) {
					replays := 0
					for _, row := range searchedTable(t, module, map[string]int{"replicas": replicas, "min-isr": minIsr}) {
						for _, from := range row {
							guarantees := from.Guarantees()
							if !testtier.Full() && (replicas == 3 || minIsr == 1) { // Each replay checks all guarantees of the other mode.
								guarantees = guarantees[:1]
							}
							for _, g := range guarantees {
								for _, to := range row {
									if from.Result(g).Trace != nil && to != from {
										checkReplay(t, from, to, g)
										replays++
									}
								}
							}
						}
					}
					if t.Log(replays, "replays"); replays == 0 {
						t.Error("the table has no counterexample")
					}
				})
			}
		}
	}
}

var (
	skippedFault = regexp.MustCompile(`(expires|crashes|loses power|restarts|Fence\(|Crash\(|PowerFailure\(|Restart\().*\(skipped\)`)
	claimsSafety = regexp.MustCompile(`\bsafe\b|complete search|passes its check`)
)

func checkReplay(t *testing.T, from, to *compare.Cell, g modes.Guarantee) {
	t.Helper()
	var file, out strings.Builder
	if err := from.Result(g).Trace.Write(&file); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile("t.json", []byte(file.String()), 0o644); err != nil {
		t.Fatal(err)
	}
	code := execute("replay t.json --strict --as "+to.Column(), &out)
	text := out.String()
	fail := func(problem string) {
		t.Errorf("%s of %s as %s: %s (exit %d)\n%s", g.Property, from.Name(), to.Column(), problem, code, text)
	}
	switch holds := to.Report.Trace() == nil && len(to.Report.Outcome.Omissions()) == 0; {
	case holds && code != judge.OK:
		fail("the replay does not confirm a cell that holds")
	case holds && skippedFault.MatchString(text):
		fail("the replay skips a fault")
	case to.Result(g).Verdict == model.Violated && claimsSafety.MatchString(strings.Join(strings.Fields(text), " ")):
		fail("the replay calls a failing mode safe")
	case code == judge.OK && to.Report.Trace() != nil:
		fail("the replay confirms a cell that fails")
	case strings.Contains(text, "inconclusive"):
		fail("the replay has no definite answer")
	}
	if g.Property != from.Catalog.Guarantees[0].Property || from.Values["replicas"] != 3 || from.Values["min-isr"] != 2 {
		return
	}
	text = regexp.MustCompile(`(?m)^mc: .*\n`).ReplaceAllString(text, "") // standard error
	lines := strings.Split(strings.TrimSpace(text), "\n")
	if len(lines) > 35 || !strings.Contains(lines[0], "loses committed record") || !strings.HasSuffix(lines[0], ".") {
		fail("the answer is not on the first of at most 35 lines")
	}
	for _, line := range lines {
		if term.Width(line) > 100 {
			fail("a line is too wide")
		}
	}
}

// The commands that follow a loss lead to its fix, and then to the search of that fix.
func TestLossesLeadToTheirFixes(t *testing.T) {
	testtier.Long(t)
	t.Chdir(t.TempDir())
	for _, c := range []struct{ flags, fix, step, search string }{
		{"legacy", `KIP-101: a follower must (?s:.*)b3\skeeps\sr1`, "applies metadata +b3 deletes r1 +b3 keeps r1", "epoch --records 1 --crashes 1"},
		{"epoch --power-failures 1", `KIP-966: the controller must (?s:.*)b1\sleaves\sthe\sELR`, "b1 restarts +b1 is elected +b1 leaves the ELR", "elr --records 1 --power-failures 1"},
		{"elr --replicas 2 --crashes 1 --power-failures 1", "the unreleased half of KIP-966", "is elected",
			"elr --replicas 2 --records 1 --crashes 1 --power-failures 1 --set recovery=balanced"},
	} {
		text := mc(t, "check -q --records 1 -o t.json --mode "+c.flags, judge.Safety, "Fixed by "+c.fix)
		replay := after(text, "See the fix: ")
		mc(t, "replay t.json", judge.OK, `\AReproduced: \w+ mode loses committed record r1`, "See the fix: "+replay, `\nReplay succeeded: .*\n\z`)
		mc(t, replay+" --strict", judge.OK, c.step+" +<- the fix", "mc check --mode "+c.search+"\n")
		mc(t, "check -q --mode "+c.search, judge.OK)
	}
}

// With min ISR 1, a power failure erases the only copy. No change of the elections is a fix.
func TestLossOfEveryCopyHasNoFix(t *testing.T) {
	testtier.Long(t)
	t.Chdir(t.TempDir())
	mc(t, "check -q --mode epoch --replicas 2 --min-isr 1 --records 1 --power-failures 1 -o t.json", judge.Safety)
	mc(t, "replay t.json", judge.OK, `loses committed record r1`)
	mc(t, "replay t.json --strict --as 4.1", judge.Unmet)
	mc(t, "replay t.json --strict --as elr --set recovery=none", judge.Unmet, `still\s+fails\s+with\s+these\s+faults(?s:.*)committed-somewhere`)
}
