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
	spec, err := tla.Load(path, tla.Options{})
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
