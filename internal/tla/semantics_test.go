package tla_test

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/txtar"

	"mc/explorer"
	"mc/internal/tla"
	"mc/model"
)

// forEachCase runs test on the specifications in a file.
func forEachCase(t *testing.T, file string, test func(t *testing.T, path, want string)) {
	for _, c := range must(txtar.ParseFile(file)).Files {
		t.Run(c.Name, func(t *testing.T) {
			want, text, _ := strings.Cut(string(c.Data), "\n")
			body, config, _ := strings.Cut(text, "cfg:")
			test(t, writeModule(t, body, config), strings.TrimSpace(want))
		})
	}
}

func TestSemantics(t *testing.T) {
	forEachCase(t, "testdata/semantics.txt", func(t *testing.T, path, want string) {
		for workers := 1; workers <= 2; workers++ {
			got, err := outcome(t, path, workers)
			if e, ok := errors.AsType[*tla.Error](err); ok {
				got = fmt.Sprint("exit ", e.ExitCode())
			}
			if got != want {
				t.Errorf("%d workers: got %q, want %q; error: %v", workers, got, want, err)
			}
		}
	})
}

func outcome(t *testing.T, path string, workers int) (string, error) {
	// Only mc tlc stops at the VIEW, which some cases use to show the order of the search.
	hasView := strings.Contains(string(must(os.ReadFile(strings.TrimSuffix(path, ".tla")+".cfg"))), "VIEW")
	spec, err := tla.Load(path, tla.Options{LikeTLC: hasView})
	if err != nil {
		return "", err
	}
	r, err := explorer.CheckSystem(t.Context(), spec.System(), optionsFor(spec, workers))
	if err != nil {
		return "", err
	}
	if r.Verdict != model.Violated {
		return fmt.Sprintf("%d states, depth %d", r.States.Distinct, r.States.Depth), nil
	}
	f, status := record(t, spec, r), 12
	if f.Property.Name == model.DeadlockName {
		status = 11
	}
	if _, err := replay(path, f); err != nil {
		t.Errorf("replay: %v", err)
	}
	return fmt.Sprintf("exit %d after %d states", status, f.States()), nil
}

// TestSemanticsOfTLC checks the expected results against TLC itself.
func TestSemanticsOfTLC(t *testing.T) {
	command := strings.Fields(os.Getenv("MC_TLC"))
	if len(command) == 0 {
		t.Skip("set MC_TLC to a command that runs TLC")
	}
	summary := regexp.MustCompile(`(\d+) distinct states found.*\s+The depth of .* is (\d+)`)
	forEachCase(t, "testdata/semantics.txt", func(t *testing.T, path, want string) {
		tlc := exec.Command(command[0], append(command[1:], filepath.Base(path))...)
		tlc.Dir = filepath.Dir(path)
		output, err := tlc.CombinedOutput()
		status := tlc.ProcessState.ExitCode()
		got := fmt.Sprint("exit ", status)
		if counts := summary.FindSubmatch(output); status == 0 && counts != nil {
			got = fmt.Sprintf("%s states, depth %s", counts[1], counts[2])
		} else if status == 11 || status == 12 {
			got += fmt.Sprintf(" after %d states", strings.Count(string(output), "\nState "))
		}
		if got != want {
			t.Errorf("got %q (%v), want %q\n%s", got, err, want, output)
		}
	})
}

// TLC does not prime @, so these results follow the definition in Specifying Systems.
func TestPrimedOldValue(t *testing.T) {
	const definitions = `VARIABLES n, copy
Init == n = 0 /\ copy = 0
After(a) == a'
Update(F(_), r) == [r EXCEPT !.v = F(@)]
Next == n < 2 /\ n' = n + 1 /\ copy' = `
	const follows, lags = "3 states, depth 3", "exit 12 after 2 states"
	for value, want := range map[string]string{
		`[[v |-> n] EXCEPT !.v = @'].v`:                                        follows,
		`[[v |-> n] EXCEPT !.v = (@ + 1)' - 1].v`:                              follows,
		`[[v |-> n] EXCEPT !.v = After(@)].v`:                                  follows,
		`[[v |-> n] EXCEPT !.v = LET old == @ IN old'].v`:                      follows,
		`[[v |-> n] EXCEPT !.v = IF UNCHANGED @ THEN 9 ELSE @ + 1].v`:          follows,
		`[<<<<0>>>> EXCEPT ![1][1] = n, ![1][1] = @'][1][1]`:                   follows,
		`Update(After, [v |-> n]).v`:                                           follows,
		`[[v |-> n] EXCEPT !.v = @].v`:                                         lags,
		`Update(LAMBDA a : a, [v |-> n]).v`:                                    lags,
		`CHOOSE c \in 0..2 : \E r \in {[v |-> n]} : c = [r EXCEPT !.v = @'].v`: lags,
	} {
		path := writeModule(t, definitions+value+"\nSame == copy = n", "INVARIANT Same CHECK_DEADLOCK FALSE")
		if got, err := outcome(t, path, 1); got != want {
			t.Errorf("%s: got %q (%v), want %q", value, got, err, want)
		}
	}
}

// Each of these inputs is valid, although current TLC or an older one rejects it.
func TestInputsOfOtherVersionsOfTLC(t *testing.T) {
	const own = "---- MODULE Own ----\nPrint(a, b) == a\nTrace == 7\n====\n"
	for _, c := range []struct{ module, config string }{
		{module: `EXTENDS Naturals; ASSUME SUBSET {1} \ {{}} = {{1}} /\ {1} \cup UNION {{2}} \cup {3} = 1..3`},
		{module: `EXTENDS Bags; ASSUME (1 :> 2) = SetToBag({1}) (+) SetToBag({1})`},
		{module: `EXTENDS Bags; Print == 1; ASSUME \A Any \in {1} : Print = Any`},
		{module: `EXTENDS Bags, TLCExt, Own; ASSUME Print(7, 8) = Trace`},
		{module: `EXTENDS Own, Bags, TLCExt; ASSUME Print(7, 8) = Trace`},
		{module: `CONSTANT C; ASSUME C = {"a\"b", "c\\d\n"}`, config: `CONSTANT C = {"a\"b", "c\\d\n"}`},
	} {
		path := writeSpec(t, "Test", "---- MODULE Test ----\n"+strings.ReplaceAll(c.module, "; ", "\n")+"\n====\n", c.config)
		if err := os.WriteFile(filepath.Join(filepath.Dir(path), "Own.tla"), []byte(own), 0o666); err != nil {
			t.Fatal(err)
		}
		if spec, err := tla.Load(path, tla.Options{}); err != nil {
			t.Errorf("%s: %v", c.module, err)
		} else if warnings := spec.Warnings(); len(warnings) > 0 {
			t.Errorf("%s: %q", c.module, warnings)
		}
	}
}
