package cli

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"mc/internal/check/suite"
	"mc/internal/cli/cireport"
	"mc/internal/cli/cmdbase"
	"mc/internal/report/judge"
)

// A module whose invariant Inv is violated after one step.
const (
	braceModule = `---- MODULE Brace ----
EXTENDS Base
Init == s = {}
Add(t) == s' = s \cup t
Next == \E t \in {{0}, {1}} : Add(t)
Inv == s # {0}
====
`
	baseModule  = "---- MODULE Base ----\nVARIABLE s\n====\n"
	braceConfig = "INIT Init\nNEXT Next\nINVARIANT Inv\n"
)

// workspace makes a new directory with the files the working directory.
func workspace(t *testing.T, files map[string]string) {
	t.Helper()
	t.Chdir(t.TempDir())
	t.Setenv(cmdbase.CacheDir, cmdbase.Off)
	for _, name := range []string{cireport.StepSummary, "GITHUB_WORKSPACE", "GITHUB_WORKFLOW_REF"} {
		t.Setenv(name, "")
	}
	for name, text := range files {
		if err := os.MkdirAll(filepath.Dir(name), 0o777); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(name, []byte(text), 0o666); err != nil {
			t.Fatal(err)
		}
	}
}

// runLine runs a command line in a program without Go models, and requires an exit code.
func runLine(t *testing.T, want judge.Code, line string) (stdout, stderr string) {
	t.Helper()
	var out, err strings.Builder
	if code := Main(suite.Suite{}, strings.Fields(line), &out, &err); code != want {
		t.Errorf("mc %s: exit code %d, want %d\n%.2000s%.2000s", line, code, want, &out, &err)
	}
	return out.String(), err.String()
}

// runToTimeout runs a command that only --timeout ends, and expects an inconclusive result with all parts.
// On a slow machine, a short limit ends an earlier phase, such as loading. The limit therefore grows
// until the command reaches the phase that the parts describe.
func runToTimeout(t *testing.T, line string, parts ...string) {
	t.Helper()
	for limit := 50 * time.Millisecond; ; limit *= 4 {
		stdout, stderr := runLine(t, judge.Inconclusive, line+" --timeout "+limit.String())
		got := flat(stdout + stderr)
		missing := func(part string) bool { return !strings.Contains(got, part) }
		if !slices.ContainsFunc(parts, missing) || limit > 30*time.Second {
			wantText(t, got, parts...)
			return
		}
	}
}

func readText(t *testing.T, file string) string {
	t.Helper()
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

func wantText(t *testing.T, got string, parts ...string) {
	t.Helper()
	for _, part := range parts {
		if !strings.Contains(got, part) {
			t.Errorf("want %q in:\n%.3000s", part, got)
		}
	}
}
