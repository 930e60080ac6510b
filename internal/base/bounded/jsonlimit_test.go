package bounded

import (
	"encoding/json"
	"strings"
	"testing"
)

func TestCheck(t *testing.T) {
	type item struct {
		Name    string
		Padding [100]byte
	}
	type embedded struct{ Nested [][]item }
	var document struct {
		Items []item `json:"list,omitempty"`
		Raw   json.RawMessage
		embedded
	}
	many := func(element string, n int) string { return "[" + strings.Repeat(element+",", n) + element + "]" }
	for text, want := range map[string]string{
		`{"list":` + many(`{}`, 30_000) + `}`:                                      "list",
		`{ "list" : ` + many(`0`, 30_000) + `}`:                                    "list",
		`{"list":1e999,"nested":` + many(many(`null`, 200), 200) + `}`:             "nested",
		`{"list":` + many(`{"name":"a name of an ordinary length"}`, 30_000) + `}`: "",
		`{"raw":` + many(`{}`, 30_000) + `,"unknown":[[]]}`:                        "",
		`{"LIST":[]}`:       "LIST",
		`{"raw":1,"raw":2}`: "raw",
		`{"list":[{`:        "",
	} {
		got := ""
		if err := CheckJSON([]byte(text), &document); err != nil {
			got = err.Key
		}
		if got != want {
			t.Errorf("%.40s: rejected key %q, want %q", text, got, want)
		}
	}
}
