package tla_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"testing"

	"mc/explorer"
	"mc/internal/tla"
)

const counter = "CONSTANT N\nVARIABLE x\nInit == x = 0\nStep == 1\nNext == x' = (x + Step) % N\n"

func TestLoadErrors(t *testing.T) {
	for _, c := range []struct {
		body, config string
		kind         tla.ErrorKind
		line, status int
		text         []string
	}{
		{"A == )", "", tla.SyntaxError, 3, 150, []string{"A == )"}},
		{"A == B", "", tla.SemanticError, 3, 150, []string{"Test.tla:3:6"}},
		{counter, "CONSTANT N = 1 INVARIANT Missing", tla.ConfigError, 1, 151, []string{"Test.cfg", "Missing"}},
		{counter + "Live == \\EE y : <>(x = y)", "CONSTANT N = 1\nPROPERTY Live", tla.Unsupported, 8, 151, []string{"temporal quantification"}},
		{counter + "ASSUME Size == N \\in Nat /\\ N (* strictly *) > 1", "CONSTANT N = 1", tla.AssumptionFailed, 8, 10, []string{"N > 1 is false", "N = 1", "Size"}},
		{counter, "CONSTANT N = 1 SYMMETRY Step", tla.EvaluationError, 6, 75, []string{"Step"}},
	} {
		_, err := tla.Load(writeModule(t, c.body, c.config), tla.Options{})
		if e, ok := errors.AsType[*tla.Error](err); !ok || e.Kind != c.kind || e.Line != c.line || e.ExitCode() != c.status {
			t.Errorf("got %v, want a %s error in line %d with status %d", err, c.kind, c.line, c.status)
		}
		wantText(t, fmt.Sprint(err), c.text...)
	}
}

func TestTemplateOverridesConstants(t *testing.T) {
	var printed []string
	o := tla.Options{Set: map[string]string{"N": "4"}, Print: func(text string) { printed = append(printed, text) }}
	template := must(tla.Load(writeModule(t, counter+"ASSUME PrintT(N)", "CONSTANT N = 3"), o)).Template()
	for _, c := range []struct {
		set    map[string]string
		states uint64
	}{{nil, 4}, {map[string]string{"N": "4"}, 4}, {map[string]string{"N": "6"}, 6}, {map[string]string{"N": "6"}, 6}, {map[string]string{"Step": "2"}, 2}} {
		sys, _, err := template.Build(c.set)
		if got := must(explorer.CheckSystem(t.Context(), must(sys, err), explorer.Options{})).States.Distinct; got != c.states {
			t.Errorf("%v: %d states, want %d", c.set, got, c.states)
		}
	}
	if want := []string{"4", "6", "4"}; !slices.Equal(printed, want) {
		t.Errorf("the assumption printed %v, want %v", printed, want)
	}
	for _, set := range []map[string]string{{"Unknown": "1"}, {"N": ""}, {"N": "{"}} {
		if _, _, err := template.Build(set); err == nil {
			t.Errorf("%v was accepted", set)
		}
	}
}

func TestRecordingDoesNotPrint(t *testing.T) {
	lines := 0
	spec := must(tla.Load(writeLock(t, "owner' = c", "owner' = Print(owner, c)"), tla.Options{Print: func(string) { lines++ }}))
	r := must(explorer.CheckSystem(t.Context(), spec.System(), optionsFor(spec, 2)))
	searched := lines
	if record(t, spec, r); searched == 0 || lines != searched {
		t.Errorf("the search printed %d lines and the trace %d", searched, lines-searched)
	}
}

func TestLoadIsCancelled(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	path := writeModule(t, "ASSUME PrintT(1)\nASSUME \\A a, b, c \\in 1..9999 : a + b + c > 0", "")
	if _, err := tla.Load(path, tla.Options{Context: ctx, Print: func(string) { cancel() }}); !errors.Is(err, context.Canceled) {
		t.Errorf("got %v", err)
	}
}

func TestDigest(t *testing.T) {
	digest := func(set map[string]string, edits ...string) string {
		return must(tla.Load(writeLock(t, edits...), tla.Options{Set: set})).Digest()
	}
	base := digest(nil)
	if digest(nil, "\n", "\r\n") != base {
		t.Error("the digest depends on the directory or the line endings")
	}
	if digest(nil, "idle", "new") == base || digest(nil, "FALSE", "TRUE") == base || digest(map[string]string{"Clients": "{a}"}) == base {
		t.Error("the digest ignores the module, the configuration or an override")
	}
}
