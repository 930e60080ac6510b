package diagnose_test

// This file tests the fixes of checks that do not say which answer they expect.

import (
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"mc/internal/cli"
	"mc/internal/test/testtier"
	"mc/model"
	"mc/traces"
)

func output(args ...string) string {
	_, s := kafkaSuite()
	var out strings.Builder
	cli.Main(*s, args, &out, io.Discard)
	return out.String()
}

type checked struct {
	Properties []struct {
		Name    string
		Verdict model.Verdict
		Wider   any
	}
	Trace struct {
		Property traces.Property
		Closed   traces.Fix
	}
}

func check(t *testing.T, args ...string) (r checked) {
	t.Helper()
	if err := json.Unmarshal([]byte(output(append([]string{"check", "-q", "--json", "--workers=1"}, args...)...)), &r); err != nil {
		t.Fatalf("check %v: %v", args, err)
	}
	return r
}

// verdictWithFix repeats a failed check with its fix. versionFlag precedes a mode or a version.
func verdictWithFix(t *testing.T, r checked, versionFlag string, args ...string) model.Verdict {
	t.Helper()
	args = append(slices.Clone(args), "--max-states=500000", "--check="+r.Trace.Property.Name)
	for word := range strings.FieldsSeq(r.Trace.Closed.Rules) {
		if strings.Contains(word, "=") {
			args = append(args, "--set="+word)
		} else {
			args = slices.DeleteFunc(args, func(arg string) bool { return strings.HasPrefix(arg, versionFlag) })
			args = append(args, versionFlag+word)
		}
	}
	for _, p := range check(t, args...).Properties {
		if p.Name == r.Trace.Property.Name {
			return p.Verdict
		}
	}
	t.Fatalf("check %v has no verdict", args)
	return ""
}

var bugSpec = regexp.MustCompile(`^(kafka-.*-broken|kip-\d+-data-loss|last-replica-standing(-broken|-partial|-without-elr)?` +
	`|empty-replica-joins-isr|end-offset-without-epoch|unclean-election-with-kip-(101|279)` +
	`|lesson-(kip-(101|279|320|497-eager-shrink|903|966|966-last-copy)|last-known-leader|two-power-failures))$`)

// fixWithoutLabels has the specs for which another change passes at least the same tests as the fix of their ticket.
var fixWithoutLabels = map[string]string{
	"kafka-12996-broken":            "ignore_hw_on_divergence=on",
	"kafka-12996-search-broken":     "ignore_hw_on_divergence=on",
	"kafka-2477-broken":             "out_of_range_empties_log=off",
	"kafka-2477-search-broken":      "out_of_range_empties_log=off",
	"kafka-6604-broken":             "offset_not_available=on",
	"kafka-851-broken":              "truncation=epoch-offset",
	"kafka-9539-broken":             "reassigned_by=kraft",
	"lesson-kip-320":                "truncation=on-fetch",
	"unclean-election-with-kip-101": "truncation=on-fetch",
}

func copyWithout(t *testing.T, spec []byte, keys string) (file string) {
	file = filepath.Join(t.TempDir(), "mine.yaml")
	text := regexp.MustCompile(`(?m)^(`+keys+`):.*\n(?:[ -].*\n|\n)*`).ReplaceAllString(string(spec), "")
	if err := os.WriteFile(file, []byte("name: mine\n"+text), 0o600); err != nil {
		t.Fatal(err)
	}
	return file
}

func TestCopiesWithoutLabelsKeepTheirFixes(t *testing.T) {
	testtier.Long(t)
	t.Setenv("MC_CACHE", "off")
	const labels = "name|title|refs|formerly|about"
	_, s := kafkaSuite()
	files := s.Specs.Named()
	all := slices.DeleteFunc(slices.Sorted(maps.Keys(files)), func(name string) bool {
		return !bugSpec.MatchString(name) || strings.Contains(name, "progress") || strings.Contains(name, "released")
	})
	if len(all) < 128 {
		t.Fatalf("found only %d specs", len(all))
	}
	sample := strings.Fields("kafka-14139-broken kafka-6361-broken kafka-15353-broken kafka-7104-search-broken kafka-1097-broken kafka-10101-broken")
	for _, name := range testtier.Pick(sample, all) {
		t.Run(name, func(t *testing.T) {
			spec, err := s.Specs.Data(files[name])
			if err != nil {
				t.Fatal(err)
			}
			want := traces.Fix{Rules: fixWithoutLabels[name]}
			if want.Rules == "" {
				want = check(t, name).Trace.Closed
			}
			bare := copyWithout(t, spec, labels+"|expect")
			r := check(t, bare)
			for _, got := range []traces.Fix{r.Trace.Closed, check(t, copyWithout(t, spec, labels)).Trace.Closed} {
				if hasSameTicket := got.Ref != "" && got.Ref == want.Ref; got.Rules != want.Rules && !hasSameTicket {
					t.Errorf("a copy names %q, want %q", got.Rules, want.Rules)
				}
			}
			claimsToFixSearch := strings.HasPrefix(r.Trace.Closed.Words, "Fixed by") && !strings.Contains(string(spec), "\nsteps:")
			if claimsToFixSearch && verdictWithFix(t, r, "--set=generation=", bare) == model.Violated {
				t.Errorf("the check still fails with %s", r.Trace.Closed.Rules)
			}
		})
	}
}

func TestCheckWithTheFixAgreesWithTheResult(t *testing.T) {
	testtier.Long(t)
	t.Setenv("MC_CACHE", "off")
	subjects := strings.Fields(`--mode=legacy --mode=legacy --mode=epoch --mode=epoch --mode=elr
		--release=0.10.2 --release=1.1 --release=2.6 --release=3.3 --release=3.6 --release=3.9 --release=4.1`)
	random, counts := rand.New(rand.NewPCG(135, 1)), map[model.Verdict]int{}
	for failures := 0; failures < testtier.Pick(8, 30); {
		args := []string{subjects[random.IntN(len(subjects))], "--records=1",
			fmt.Sprint("--replicas=", 2+random.IntN(testtier.Pick(1, 2))), fmt.Sprint("--min-isr=", 1+random.IntN(2)),
			fmt.Sprint("--crashes=", random.IntN(2)), fmt.Sprint("--power-failures=", random.IntN(3))}
		r := check(t, append(args, "--max-states=500000")...)
		text := r.Trace.Closed.Words
		if text == "" {
			continue
		}
		failures++
		var stated model.Verdict
		switch {
		case strings.Contains(text, "no run within these bounds violates"), strings.Contains(text, "A theorem"):
			stated = model.Holds
		case strings.Contains(text, "still violates "+r.Trace.Property.Name), strings.Contains(text, "The check still fails"):
			stated = model.Violated
		case !regexp.MustCompile(`mc tested .* only|violates committed-`).MatchString(text):
			t.Errorf("%v: %q does not say what mc tested", args, text)
		}
		versionFlag := "--set=generation="
		if strings.HasPrefix(args[0], "--mode=") {
			versionFlag = "--mode="
		}
		counts[stated]++
		if got := verdictWithFix(t, r, versionFlag, args...); stated != "" && got != stated {
			t.Errorf("%v: the verdict with the fix is %s, but mc said: %s", args, got, text)
		}
	}
	if t.Log(counts); counts[model.Holds] == 0 || testtier.Full() && counts[model.Violated] == 0 {
		t.Error("the sample lacks a kind of statement")
	}
}

func TestResultSaysWhatRemains(t *testing.T) {
	testtier.Long(t)
	for spec, want := range map[string]string{
		"kafka-14139-broken":     `no run within these bounds violates committed-on-leader\..* See the fix: `,
		"isr-shrink-unconfirmed": `Only this trace is fixed .* The check still fails with the fix, in 9 steps\..* See the fix: `,
		"kafka-851-broken":       `same faults still violates .* disappears with \S+ \(KIP-101\)\..* Compare: `,
	} {
		file := filepath.Join(t.TempDir(), "trace.json")
		for _, text := range []string{output("check", "-q", spec, "-o", file), output("replay", file)} {
			if !regexp.MustCompile(want).MatchString(strings.Join(strings.Fields(text), " ")) {
				t.Errorf("%s: the output does not match %q:\n%s", spec, want, text)
			}
		}
	}
}

func TestModeWithoutItsPrerequisiteIsNoFix(t *testing.T) {
	testtier.Long(t)
	args := strings.Fields("--mode=epoch --replicas=2 --records=1 --power-failures=1 --set=strict_min_isr_hw=off --check=every-hw-within-running-isr")
	if fix := check(t, args...).Trace.Closed; !strings.Contains(fix.Rules, "strict_min_isr_hw=on") || !strings.Contains(fix.Words, "no run") {
		t.Errorf("got %+v, want a fix that restores the prerequisite and passes", fix)
	}
}

// Removing a safeguard is no candidate, but it can be the only part of a later version that stops a trace.
func TestVersionNarrowsToARemovedSafeguard(t *testing.T) {
	testtier.Long(t)
	t.Setenv("MC_CACHE", "off")
	got := check(t, "--release=3.3", "--check=epoch-bumped-only-when-needed").Trace.Closed
	if got.Rules != "shrink_bumps_leader_epoch=off" || got.Ref != "KAFKA-15021" {
		t.Errorf("the fix is %q (%s), want the switch of KAFKA-15021", got.Rules, got.Ref)
	}
}
