package suite_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"mc/internal/check/specfile"
	"mc/internal/check/suite"
)

const valves = `---- MODULE Valves ----
VARIABLES a, b
Init == a = FALSE /\ b = FALSE
Next == a' = TRUE /\ b' = a
Spec == Init /\ [][Next]_<<a, b>>
Inv == b => a
====`

// resolveValves resolves a spec of the module with the given keys.
func resolveValves(t *testing.T, keys string) (warnings string, err error) {
	dir := t.TempDir()
	for name, text := range map[string]string{"Valves.tla": valves, "Valves.cfg": "SPECIFICATION Spec INVARIANT Inv"} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o666); err != nil {
			t.Fatal(err)
		}
	}
	spec, err := specfile.Parse(filepath.Join(dir, "valves.yaml"), []byte("name: valves\nmodel: Valves.tla\n"+keys+"\n"))
	if err == nil {
		_, err = (&suite.Suite{Warn: func(message string) { warnings += message }}).Resolve(spec)
	}
	return warnings, err
}

func TestMisspelledOperandAfterAHash(t *testing.T) {
	for keys, isRefused := range map[string]bool{"never: a # bb": true, "never: a # b \\/ Innv": true, "never: a # TODO": false, "never: a # an open valve": false} {
		if warnings, err := resolveValves(t, keys); warnings != "" || (err != nil) != isRefused {
			t.Errorf("%q: got the error %v and the warnings %q", keys, err, warnings)
		}
	}
}

func TestHashInAnUnquotedExpression(t *testing.T) {
	for keys, comment := range map[string]string{
		"never: a # b":                              "# b",
		"goal: a\t#b":                               "#b",
		"eventually_always: a # b\r":                "# b",
		"never: a' # a":                             "# a",
		"never: a \\/ 1 # 7":                        "# 7",
		"never: a # b # they differ":                "# b # they differ",
		"never:\n  a # b":                           "# b",
		"never:\n  one: a /\\\n    b # a\n  two: b": "# a",
		"never: {one: b, two: a # b\n  }":           "# b",
		"never: (a # b)":                            "# b)",
		"prove:\n  inductive:\n    - Inv /\\ a # b": "# b",

		"never: a # the first valve": "",
		"never: a # TODO":            "",
		"never: a #161":              "",
		"never: a #":                 "",
		"never: a = b # a":           "",
		"never: a\n# b":              "",
		"never: 'a # b' # a":         "",
		"never: \"a\" # b":           "",
		"never: > # b\n  a # b":      "",
		"never: a#b":                 "",
	} {
		_, err := resolveValves(t, keys)
		switch want := `YAML reads "` + comment + `" as a comment`; {
		case comment == "" && err != nil:
			t.Errorf("%q is refused: %v", keys, err)
		case comment != "" && (err == nil || !strings.Contains(err.Error(), want)):
			t.Errorf("%q: got %v, want %s", keys, err, want)
		}
	}
}

func TestExpressionsThatYAMLChanges(t *testing.T) {
	const joins, escapes = "YAML joins the lines", "escape sequence"
	for keys, want := range map[string]string{
		"never: >\n  \\/ \\E m \\in {} : m\n  \\/ a":                          joins,
		"never: >-\n  a \\* the first\n  \\/ b":                               joins,
		"never: \\/ a => b\n       \\/ b":                                     joins,
		"never:\n  \\/ a => b\n  \\/ b":                                       joins,
		"goal: '\\/ a'' => b\n       \\/ b'":                                  joins,
		"never: \"a \\\\* first\n  \\\\/ b\"":                                 joins,
		"never: >\n  /\\ a \\/ b\n  /\\ b":                                    joins,
		"prove:\n  inductive:\n    - >\n      /\\ a => b\n      /\\ Inv":      joins,
		"set:\n  N: >\n    1 \\* one\n    + 1":                                joins,
		`never: "a \/ b"`:                                                     escapes,
		`never: "a /\ b"`:                                                     escapes,
		`never: "a \notin {b}"`:                                               escapes,
		`never: "a \in {b}"`:                                                  escapes,
		`never: "(a \\/ b) /\ b"`:                                             escapes,
		`never: "a /\ b \/ a"`:                                                escapes,
		`set: {S: "{1} \ {2}"}`:                                               escapes,
		`grid: [{S: ["{1} \ {2}"]}]`:                                          escapes,
		`controls: {other: {set: {S: "{1} \ {2}"}}}`:                          escapes,
		`never: \E m \in {a} : m`:                                             "contains a colon",
		"never: |\n  \\/ \\E m \\in {} : m\n  \\/ a":                          "",
		"never: | # both\n  /\\ a \\* the first\n  /\\ b\ntitle: Both valves": "",
		"never: >\n  /\\ a\n  /\\ b":                                          "",
		"never: >\n  a /\\\n  b \\* a comment that\n  is wrapped":             "",
		"never: a\n  \\/ b":                                                   "",
		`never: 'a'' \/ b'`:                                                   "",
		`never: "a \\/ \"x\" = \"y\""`:                                        "",
		`never: "\\/ a => b\n\\/ b\n"`:                                        "",
		"never: \"a \\\n  \\\\/ b\"":                                          "",
		"never: \"In\\\n  v\"":                                                "",
		"never: \"a /\\\n  b\"":                                               escapes,
		"set:\n  S: \"{1} \\\n    {2}\"":                                      escapes,
		`never: "a \u2227 b"`:                                                 "",
		"never: \"a \\\\/\\\n  \\ b\"":                                        "",
	} {
		if _, err := resolveValves(t, keys); (err == nil) != (want == "") || err != nil && !strings.Contains(err.Error(), want) {
			t.Errorf("%q: got %v, want %q", keys, err, want)
		}
	}
}
