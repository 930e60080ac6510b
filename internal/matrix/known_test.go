package matrix

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"mc/explorer"
	"mc/internal/check/diagnose"
	"mc/internal/check/registry"
	"mc/model"
)

// TestKnown: a violation is a failure on record if that one's own keys close
// all ways to it, on models whose holes are known; not if they close another
// hole, or one of two, or are turned already.
func TestKnown(t *testing.T) {
	type keys = map[string]string
	a, b, ab := keys{"a": "on"}, keys{"b": "on"}, keys{"a": "on", "b": "on"}
	for name, test := range map[string]struct {
		holes []hole
		set   keys
		own   []keys
		want  string // the specs by number, of those that are known
	}{
		"its own":          {holes: []hole{{"a"}}, own: []keys{a, b}, want: "0"},
		"another hole's":   {holes: []hole{{"c"}}, own: []keys{a, b}},
		"one of two":       {holes: []hole{{"a"}, {"b"}}, own: []keys{a, b}},
		"both of two":      {holes: []hole{{"a"}, {"b"}}, own: []keys{a, b, ab}, want: "2"},
		"either":           {holes: []hole{{"a", "b"}}, own: []keys{a, b}, want: "0"},
		"of the fewest":    {holes: []hole{{"a", "b"}}, own: []keys{ab, b}, want: "1"},
		"turned already":   {holes: []hole{{"b"}}, set: a, own: []keys{a, b}, want: "1"},
		"the same twice":   {holes: []hole{{"a"}}, own: []keys{a, a}, want: "0+1"},
		"without own keys": {holes: []hole{{"a"}}, own: []keys{{}}},
	} {
		t.Run(name, func(t *testing.T) {
			entry := holed(test.holes...)
			owners := &Owners{[]owner{{spec: "foreign", property: "dry", own: a, model: "other"}}}
			for i, own := range test.own {
				owners.list = append(owners.list, owner{spec: string(rune('0' + i)), property: "dry", own: own, model: "holed",
					refs: []string{"T"}})
			}
			set := keys{"age": "old"}
			maps.Copy(set, test.set)
			job := registry.Job{Set: set, Options: explorer.Options{Workers: 1}}
			out, err := entry.Check(t.Context(), job)
			if err != nil || out.Verdict != model.Violated {
				t.Fatalf("%v, %v", out, err)
			}
			if err := diagnose.Explain(t.Context(), diagnose.Counterexample{Entry: entry}, owners.bugs(entry.Name()), job.Options, &out.Properties[0]); err != nil {
				t.Fatal(err)
			}
			var got []string
			for _, k := range out.Properties[0].Known {
				got = append(got, strings.Join(k.Specs, "+"))
				if !slices.Contains(k.Refs, "T") || len(k.Keys) == 0 {
					t.Errorf("of %v: refs %v, keys %v", k.Specs, k.Refs, k.Keys)
				}
			}
			if strings.Join(got, " ") != test.want {
				t.Errorf("known as %q, want %q", got, test.want)
			}
		})
	}
}
