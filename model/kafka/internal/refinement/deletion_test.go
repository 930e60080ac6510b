package refinement

import (
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"mc/internal/base/collect"
	"mc/internal/check/specfile"
	"mc/internal/test/testtier"
	"mc/internal/tla"
	"mc/model"
)

var (
	modulePath = filepath.Join(moduleDir, "KafkaReplication.tla")
	configPath = filepath.Join(moduleDir, "KafkaReplication.cfg")
)

// deletion removes one rule from the module.
type deletion struct {
	Rule     string
	CaughtBy string // the shipped spec that then fails, or "proof"; empty if no invariant needs the rule
	Mark     string // the module's comment on a rule that no invariant needs
	Slow     bool   // whether only the full tier runs the spec
	Edits    []struct{ Old, New string }
}

func shippedSpec(t *testing.T, name string) *specfile.Spec {
	t.Helper()
	path := filepath.Join(moduleDir, name+".yaml")
	spec, err := specfile.Parse(path, []byte(readText(t, path)))
	if err != nil {
		t.Fatal(err)
	}
	return spec
}

// shippedCheck returns the root module and the options of a shipped spec, or of the default configuration.
func shippedCheck(t *testing.T, name string) (module string, o tla.Options) {
	t.Helper()
	if name == "KafkaReplication" {
		return modulePath, tla.Options{Config: configPath}
	}
	spec := shippedSpec(t, name)
	module = filepath.Join(moduleDir, filepath.Base(spec.Model))
	return module, tla.Options{Config: strings.TrimSuffix(module, ".tla") + ".cfg", Set: spec.Set, Check: spec.Check}
}

// verdictsWith runs a shipped check on the copy of KafkaReplication in dir.
// For a grid, it returns the verdicts of the first point that fails, or else of the last point.
func verdictsWith(t *testing.T, dir, name string) map[string]model.Verdict {
	t.Helper()
	module, o := shippedCheck(t, name)
	root := filepath.Join(dir, filepath.Base(module))
	if module != modulePath {
		writeText(t, root, readText(t, module))
	}
	if name == "KafkaReplication" {
		return verdictsOf(t, root, o)
	}
	verdicts, base := verdictsOf(t, root, o), o.Set
	for _, point := range shippedSpec(t, name).Grid {
		if anyViolated(verdicts) {
			break
		}
		o.Set = collect.Merged(base)
		for _, key := range point {
			o.Set[key.Name] = key.Value
		}
		verdicts = verdictsOf(t, root, o)
	}
	return verdicts
}

func writeText(t *testing.T, path, text string) {
	t.Helper()
	if err := os.WriteFile(path, []byte(text), 0o644); err != nil {
		t.Fatal(err)
	}
}

func readText(t *testing.T, path string) string {
	t.Helper()
	text, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	return strings.ReplaceAll(string(text), "\r\n", "\n")
}

func anyViolated(verdicts map[string]model.Verdict) bool {
	return slices.Contains(slices.Collect(maps.Values(verdicts)), model.Violated)
}

// TestDeletedRuleFailsShippedSpec deletes each rule in turn. TestPassingChecks shows
// that the same specs pass on the intact module, and .ci/run and .ci/full check the grids.
func TestDeletedRuleFailsShippedSpec(t *testing.T) {
	testtier.Long(t)
	var deletions []deletion
	if err := json.Unmarshal([]byte(readText(t, filepath.Join(moduleDir, "testdata", "deletions.json"))), &deletions); err != nil || len(deletions) == 0 {
		t.Fatalf("read %d deletions: %v", len(deletions), err)
	}
	for _, d := range deletions {
		t.Run(d.Rule, func(t *testing.T) {
			path, dir := modulePath, t.TempDir()
			for _, edit := range d.Edits {
				path = edited(t, path, dir, edit.Old, edit.New)
			}
			if d.CaughtBy == "proof" {
				t.Skip("TestDeletedRuleBreaksALemma in internal/check/prove checks this rule")
			}
			if d.Slow {
				testtier.FullOnly(t)
			}
			if d.CaughtBy != "" {
				if _, passes := passingChecks[d.CaughtBy]; !passes && shippedSpec(t, d.CaughtBy).Grid == nil {
					t.Errorf("passingChecks lacks %s", d.CaughtBy)
				}
				if verdicts := verdictsWith(t, dir, d.CaughtBy); !anyViolated(verdicts) {
					t.Errorf("%s gives %v without the rule, want a violation", d.CaughtBy, verdicts)
				}
				return
			}
			if d.Mark == "" || !strings.Contains(readText(t, modulePath), d.Mark) {
				t.Errorf("no spec needs the rule, but the module lacks the comment %q", d.Mark)
			}
			for name := range passingChecks {
				if testtier.Full() && anyViolated(verdictsWith(t, dir, name)) {
					t.Errorf("the module says that no invariant needs the rule, but %s fails without it", name)
				}
			}
		})
	}
}

// TestDefaultNeedsBothFixes turns off KIP-101 and KIP-966 in the default configuration.
func TestDefaultNeedsBothFixes(t *testing.T) {
	testtier.Long(t)
	for _, fix := range []string{"EpochTruncation", "ElrEnabled"} {
		o := tla.Options{Config: configPath, Set: map[string]string{fix: "FALSE"}, Check: []string{"CommittedNeverLost"}}
		if verdicts := verdictsOf(t, modulePath, o); verdicts["CommittedNeverLost"] != model.Violated {
			t.Errorf("got %v with %s=FALSE, want a violation", verdicts, fix)
		}
	}
}

// passingChecks has the number of distinct states of each shipped check that passes.
var passingChecks = map[string]uint64{
	"KafkaReplication":     396551,
	"tla-epoch-fencing":    1488183,
	"tla-reelected-leader": 106988,
	"tla-hw-within-isr":    308531,
	"tla-kip-101-fixed":    97492,
	"tla-kip-966-fixed":    774083,
}

// TestPassingChecks leaves the large searches to the full tier; .ci/run also checks them.
func TestPassingChecks(t *testing.T) {
	testtier.Long(t)
	for name, states := range passingChecks {
		t.Run(name, func(t *testing.T) {
			if states > 200_000 {
				testtier.FullOnly(t)
			}
			module, o := shippedCheck(t, name)
			result := search(t, module, o, 0)
			for _, p := range result.Properties {
				if p.Verdict != model.Holds {
					t.Errorf("%s is %s", p.Name, p.Verdict)
				}
			}
			if result.States.Distinct != states {
				t.Errorf("got %d distinct states, want %d", result.States.Distinct, states)
			}
		})
	}
}

// runTLC runs TLC on a shipped check, and returns its output.
func runTLC(t *testing.T, name string) (string, error) {
	t.Helper()
	command := strings.Fields(os.Getenv("MC_TLC"))
	if len(command) == 0 {
		t.Skip("set MC_TLC to a command that runs TLC")
	}
	module, o := shippedCheck(t, name)
	config, dir := readText(t, o.Config), t.TempDir()
	for constant, value := range o.Set {
		config = regexp.MustCompile(`(?m)^ +`+constant+` = .*\n`).ReplaceAllString(config, "")
		config += fmt.Sprintf("CONSTANT %s = %s\n", constant, value)
	}
	if o.Check != nil {
		config = regexp.MustCompile(`INVARIANTS .*`).ReplaceAllString(config, "INVARIANTS "+strings.Join(o.Check, " "))
	}
	for path, text := range map[string]string{modulePath: readText(t, modulePath), module: readText(t, module), o.Config: config} {
		writeText(t, filepath.Join(dir, filepath.Base(path)), text)
	}
	tlc := exec.Command(command[0], append(command[1:], filepath.Base(module))...)
	tlc.Dir = dir
	output, err := tlc.CombinedOutput()
	return string(output), err
}

func TestPassingChecksOfTLC(t *testing.T) {
	for name, states := range passingChecks {
		t.Run(name, func(t *testing.T) {
			output, err := runTLC(t, name)
			if want := fmt.Sprintf(" %d distinct states found, 0 states left", states); err != nil || !strings.Contains(output, want) {
				t.Errorf("TLC did not report%s (%v):\n%s", want, err, output)
			}
		})
	}
}
