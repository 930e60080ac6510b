package tlaload

// This file recovers the value of IOEnv for a trace of a release up to 24e6c0f3, in which it had every variable.

import (
	"cmp"
	"encoding/json"
	"os"
	"slices"
	"strconv"

	"mc/internal/base/tlatext"
	"mc/model/transition"
	"mc/traces"
)

// recordedEnvironment returns the entries that have the trace's digest of the whole environment, or nil.
// They are those of this process, or those of a record in the first state.
func recordedEnvironment(f *traces.File) []string {
	recorded := f.Source.Environment[transition.WholeEnvironment]
	if recorded == "" {
		return nil
	}
	candidates := [][]string{os.Environ()}
	var state map[string]string
	_ = json.Unmarshal(f.Start.State, &state) // A state of another form has no candidate.
	for _, text := range state {
		candidates = appendRecords(candidates, text, 0)
	}
	for _, entries := range candidates {
		if transition.EnvironmentDigest(entries) == recorded {
			return entries
		}
	}
	return nil
}

// appendRecords appends the entries NAME=VALUE of each record or function within the text of a value.
func appendRecords(records [][]string, text string, depth int) [][]string {
	unquoted := func(text string) string {
		content, _ := strconv.Unquote(text) // The name of a field has no quotes.
		return content
	}
	v := tlatext.Parse(text, depth)
	entries := slices.Clone(v.Keys)
	for i, key := range v.Keys {
		entries[i] = cmp.Or(unquoted(key), key) + "=" + unquoted(v.Items[i])
	}
	if len(entries) > 0 {
		records = append(records, entries)
	}
	for _, item := range v.Items {
		records = appendRecords(records, item, depth+1)
	}
	return records
}
