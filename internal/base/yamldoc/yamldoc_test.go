package yamldoc

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/goccy/go-yaml"
	"github.com/goccy/go-yaml/token"
)

func noLimit(*token.Token, int) string { return "" }

func TestValidYAML(t *testing.T) {
	for text, want := range map[string]string{
		"a: 1\n---\n# b: 2\n---\nc: 3\n":              `[{"a":1},{"c":3}]`,
		"---\n---\n---\t\na: 1\n---\n":                `[{"a":1}]`,
		"a: 1\n...\n...\nb: 2\n--- # next\nc: 3":      `[{"a":1},{"b":2},{"c":3}]`,
		"a: |\n  x\n---\nb: |\n  ---\n--- {c: 3}\n":   `[{"a":"x\n"},{"b":"---\n"},{"c":3}]`,
		"%YAML 1.1\n%TAG ! tag:x,2000:\n---\na: 1\n":  `[{"a":1}]`,
		"a: 1\n...\n%YAML 1.2\n---\nb: 2\n":           `[{"a":1},{"b":2}]`,
		"a:\n  b: |-\n\n  # c\n  d: 1\n":              `[{"a":{"b":"","d":1}}]`,
		"a: > # h\n\n# c\n\n# e\nd: 1\n":              `[{"a":"","d":1}]`,
		"- |\n\n# c\n- b\n":                           `[["","b"]]`,
		"a: !!null\nb: 1\nc: !!null":                  `[{"a":null,"b":1,"c":null}]`,
		"a:\n  ports: !reset\n  b: 1\nc: 2\n":         `[{"a":{"b":1,"ports":null},"c":2}]`,
		"- !!null\n- 2\n":                             `[[null,2]]`,
		"a: !!seq\n- 1\nb: !!map\n  c: !!str 1\n":     `[{"a":[1],"b":{"c":"1"}}]`,
		"# caf\ufffd\na: |\n  #\ufffd\nb: 1 # \ufffd": "[{\"a\":\"#\ufffd\\n\",\"b\":1}]",
		"# only a comment\n":                          `[]`,
	} {
		documents, failure := Parse(text, false, noLimit)
		values := make([]any, len(documents))
		for i, d := range documents {
			if err := yaml.NodeToValue(d, &values[i]); err != nil {
				t.Errorf("%q: %v", text, err)
			}
		}
		if got, _ := json.Marshal(values); failure != nil || string(got) != want {
			t.Errorf("%q: got %s, %v; want %s", text, got, failure, want)
		}
	}
}

func TestErrorsNameTheLine(t *testing.T) {
	for text, want := range map[string]string{
		"a: 1\nb: caf\ufffd\n":         "line 2: the text is not UTF-8",
		"a: |\n  x\n  \ufffd\nb: 1\n":  "line 3: the text is not UTF-8",
		"#\x00 \x00a\x00":              "line 1: the text is not UTF-8",
		"a: 1\n---\n---\nb: 1\nc: [\n": "line 5: ",
		"a: 1\n%YAML 1.1\nb: 2\n":      "line ",
	} {
		if _, failure := Parse(text, false, noLimit); failure == nil || !strings.HasPrefix(failure.Error(), want) {
			t.Errorf("%q: got %v, want %s", text, failure, want)
		}
	}
}
