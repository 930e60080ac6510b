package tla_test

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"mc/model/tla"
)

func TestSettingKeepsItsType(t *testing.T) {
	t.Chdir(t.TempDir())
	for name, text := range map[string]string{
		"M.tla": `---- MODULE M ----
CONSTANTS Mode, Modes, Bugs, Acks, Nodes, None, Chosen
VARIABLE x
Rule == "old"
Flag == FALSE
Flags == {FALSE}
Init == x = <<Mode, Modes, Acks, Nodes, None, Chosen, Rule, Flag, Flags, "stale" \in Bugs>>
Next == x' = x
====`,
		"M.cfg": `CONSTANTS Mode = "lazy" Modes = {{"a"}} Bugs = {} Acks = "1" Nodes = {n1} None = None Chosen <- Rule INIT Init NEXT Next`,
	} {
		if err := os.WriteFile(name, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	both, err := tla.Load("M.tla", tla.Options{Set: map[string]string{"Nodes": "{n1, n2}", "Mode": "n2"}})
	if err != nil || both.Constants()["Mode"] != "n2" {
		t.Errorf("a model value of another setting became a string: %v", err)
	}
	if _, err := tla.Load("M.tla", tla.Options{Set: map[string]string{"Nodes": "{old}", "Mode": "old"}}); err == nil {
		t.Error("a word that is both a string and a model value was accepted")
	}
	for word, warns := range map[string]bool{"Rule": true, "{Rule}": true, "<-Rule": false, `"Rule"`: false, "eager": false} {
		for _, name := range []string{"Mode", "Flag"} {
			warnings := fmt.Sprint(must(tla.Load("M.tla", tla.Options{Set: map[string]string{name: word}})).Warnings())
			if strings.Contains(warnings, "does not use the definition Rule") != warns {
				t.Errorf("%s=%s has the warnings %s", name, word, warnings)
			}
		}
	}
	for _, c := range []struct {
		name, text, want string
		literal          []string
	}{
		{"Mode", "eager", `"eager"`, nil},
		{"Mode", "lazy", `"lazy"`, nil},
		{"Mode", `"eager"`, `"eager"`, nil},
		{"Mode", "true", `"true"`, nil},
		{"Mode", "read-committed", `"read-committed"`, nil},
		{"Mode", "None", "None", nil},
		{"Mode", "eager", "eager", []string{"Mode"}},
		{"Modes", `{{a, "b"}, {None}}`, `{{"a", "b"}, {None}}`, nil},
		{"Bugs", "{stale}", `{"stale"}`, nil},
		{"Bugs", "{n2}", "{n2}", nil},
		{"Modes", "{{read-committed}}", `{{"read-committed"}}`, nil},
		{"None", "stale", `"stale"`, nil},
		{"Rule", "Rule", "Rule", nil},
		{"Acks", "01", `"01"`, nil},
		{"Acks", "0", `"0"`, nil},
		{"Nodes", "{n1, stale}", "{n1, stale}", nil},
		{"Rule", "new", `"new"`, nil},
		{"Chosen", "new", `"new"`, nil},
		{"Flag", "on", "TRUE", nil},
		{"Flags", "{off, true}", "{FALSE, TRUE}", nil},
		{"Flags", "{true}", "{true}", []string{"Flags"}},
		{"Bugs", "{{True}, {on}}", "{{TRUE}, {on}}", nil},
		{"Modes", "{{true}}", `{{"true"}}`, nil},
	} {
		spec, err := tla.Load("M.tla", tla.Options{Set: map[string]string{c.name: c.text}, Literal: c.literal})
		if err != nil {
			t.Errorf("%s=%s: %v", c.name, c.text, err)
		} else if got := spec.Constants()[c.name]; got != c.want {
			t.Errorf("%s=%s gives %s, want %s", c.name, c.text, got, c.want)
		}
	}
}
