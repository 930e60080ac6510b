package main

import (
	"bytes"
	"encoding/json"
	"flag"
	"maps"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/goccy/go-yaml"
	"github.com/google/go-cmp/cmp"
	"github.com/google/jsonschema-go/jsonschema"

	"mc/internal/check/specfile"
	"mc/internal/check/suite"
	"mc/internal/forensics/assess"
	"mc/model"
	"mc/model/former"
)

var update = flag.Bool("update", false, "rewrite the files that tests generate")

const schemaFile = "../../../specs/schema.json"

// TestSchema keeps specs/schema.json, which editors use, the same as what the
// decoder and the models take. Run it with -update to write the file.
func TestSchema(t *testing.T) {
	want, err := json.MarshalIndent(specSchema(t), "", "  ")
	if err != nil {
		t.Fatal(err)
	}
	want = append(want, '\n')
	if *update {
		if err := os.WriteFile(schemaFile, want, 0o644); err != nil {
			t.Fatal(err)
		}
	}
	got, err := os.ReadFile(schemaFile)
	if err != nil {
		t.Fatal(err)
	}
	if !bytes.Equal(got, want) {
		t.Errorf("%s is out of date; run go test ./cmd/mc/tests -run TestSchema -update\n%s", schemaFile, cmp.Diff(string(got), string(want)))
	}
}

// TestSchemaTakesSpecs validates every embedded spec against the schema.
func TestSchemaTakesSpecs(t *testing.T) {
	schema, err := specSchema(t).Resolve(nil)
	if err != nil {
		t.Fatal(err)
	}
	for _, file := range shippedSpecs.Paths() {
		data, err := shippedSpecs.Data(file)
		if err != nil {
			t.Fatal(err)
		}
		var spec map[string]any
		if err := yaml.Unmarshal(data, &spec); err != nil {
			t.Fatal(err)
		}
		if err := schema.Validate(spec); err != nil {
			t.Errorf("%s: %v", file, err)
		}
	}
	if err := schema.Validate(map[string]any{"name": "x", "model": "kafka", "release": 3.9,
		"expect": map[string]any{"a": "FAILS (9 steps)", "b": "reached", "c": "holds within bounds"},
		"set":    map[string]any{"replication.factor": 2, "unclean.leader.election.enable": false, "flush.messages": 9}}); err != nil {
		t.Error(err)
	}
	for _, bad := range []map[string]any{
		{"name": "x", "model": "none"},
		{"name": "x"},
		{"name": "x", "model": "kafkaspec/kip-320", "colour": "red"},
		{"name": "x", "model": "kafkaspec/kip-320", "set": map[string]any{"replicas": 9}},
		{"name": "x", "model": "kafkaspec/kip-320", "set": map[string]any{"brokers": 3}},
		{"name": "x", "model": "kafkaspec/kip-320", "expect": map[string]any{"WeakIsr": "holding"}},
	} {
		if schema.Validate(bad) == nil {
			t.Errorf("%v is taken for a spec", bad)
		}
	}
}

// specSchema is a JSON schema of spec files: the keys, and for each model its
// constants.
func specSchema(t *testing.T) *jsonschema.Schema {
	t.Helper()
	properties := specProperties(t)
	if got, want := slices.Sorted(maps.Keys(properties)), specfile.Keys(); !slices.Equal(got, want) {
		t.Fatalf("the schema has the keys %v, the decoder %v", got, want)
	}
	all := models()
	for _, entry := range all {
		if key := entry.Variants().Key(); key != "" {
			properties[key] = text("The version of " + entry.Variants().Subject + " to model. This key is a shorthand for the constant of the same name under `set`.")
			properties["release"] = text("The release to model, such as 3.9. This key takes the values of `--release`, and replaces the key that selects the model's version.")
			for _, p := range []*jsonschema.Schema{properties[key], properties["release"]} {
				p.Type, p.Types = "", []string{"string", "number"}
			}
		}
	}
	s := &jsonschema.Schema{
		Schema: "https://json-schema.org/draft/2020-12/schema",
		Title:  "mc spec", Type: "object", Required: []string{"name", "model"},
		Properties: properties, AdditionalProperties: nothing(),
	}
	know, err := assess.Read(&suite.Suite{Models: all, Specs: shippedSpecs})
	if err != nil {
		t.Fatal(err)
	}
	names := &jsonschema.Schema{}
	properties["model"].AnyOf = []*jsonschema.Schema{names, {Pattern: `\.tla$`}}
	for _, entry := range all {
		constants, err := entry.Constants(nil)
		if err != nil {
			t.Fatal(err)
		}
		names.Enum = append(names.Enum, entry.Name())
		set := constantsSchema(constants)
		addFormerNames(set, former.Of(entry.Name()))
		if entry.Name() == know.Model {
			addSettings(set, know.Settings)
			for _, key := range []string{entry.Variants().Key(), "release"} { // Releases have too many names to list.
				p := set.Properties[key]
				p.Enum, p.Examples, p.Types = nil, p.Enum, []string{"string", "number"}
			}
			set.Properties["release"].Deprecated, set.Properties["release"].Description = false, properties["release"].Description
		}
		var name any = entry.Name()
		s.AllOf = append(s.AllOf, &jsonschema.Schema{
			If:   &jsonschema.Schema{Properties: map[string]*jsonschema.Schema{"model": {Const: &name}}},
			Then: &jsonschema.Schema{Properties: map[string]*jsonschema.Schema{"set": set}},
		})
	}
	return s
}

func specProperties(t *testing.T) map[string]*jsonschema.Schema {
	texts := func(doc string) *jsonschema.Schema {
		return &jsonschema.Schema{Type: "array", Items: text(""), Description: doc}
	}
	positive := func(doc string) *jsonschema.Schema {
		return &jsonschema.Schema{Type: "integer", Minimum: jsonschema.Ptr(1.0), Description: doc}
	}
	check := texts("The properties to check. With the value `none`, mc checks only the spec's predicates, if it has any. Default: the guarantees of a mode or a script, and otherwise the model's default properties.")
	check.Type, check.Types = "", []string{"array", "string"}
	return map[string]*jsonschema.Schema{
		"name":          {Type: "string", Pattern: "^[a-z0-9][a-z0-9-]*$", Description: "The name of the spec, which is its file name without the .yaml extension. Use lower-case letters, digits and hyphens."},
		"formerly":      texts("Former names of the spec, by which a saved trace still finds it."),
		"title":         text("One sentence that states the expected result."),
		"doc":           text("A longer description of the spec."),
		"about":         text("Text that describes how the spec's problem shows up in a real cluster, and how to diagnose it."),
		"model":         text("The model to check. Give the name of a built-in model (see `mc list models`), or the path of a TLA+ module relative to the spec file."),
		"derive_bounds": {Type: "boolean", Description: "With `true`, a spec of a Kafka release gets the sizes, bounds and search settings that `mc check --release` has with a size or a fault, except those under `set`. A search then checks the guarantees by default. The key `mode` implies this."},
		"mode":          text("The mode of the Kafka model: `legacy`, `epoch` or `elr`. The spec gets the constants of `mc check --mode`, except those under `set`, and a search checks the guarantees by default. `--mode` and `--release` replace this key."),
		"config":        text("The TLC configuration file of a TLA+ module. Default: the .cfg file with the same name as the module."),
		"library":       texts("More directories to search for the modules that a TLA+ module imports."),
		"set":           {Type: "object", Description: "Values for the model's constants, such as {replicas: 2}. If a value is a TLA+ set, put it in quotes, as in `{Nodes: \"{a, b}\"}`."},
		"without":       texts("Actions to disable. For example, `Elect` disables that action entirely, and `Elect b1` disables it only for broker b1."),
		"init": {Type: "object", Description: "The state in which the search starts, if not the model's default. Describe the state with the keys listed for `expect:` in the script reference.", AdditionalProperties: &jsonschema.Schema{
			Types: []string{"array", "boolean", "integer", "object", "string"}}},
		"check":  check,
		"expect": {Type: "object", AdditionalProperties: expectationSchema(), Description: "The expected verdict for each property, as mc prints it: `holds`, `FAILS` or, with the length of the trace, `FAILS (9 steps)`."},
		"grid": {Type: "array", MinItems: jsonschema.Ptr(1), Items: &jsonschema.Schema{Type: "object", MinProperties: jsonschema.Ptr(1)},
			Description: "Rows of constants with which `mc check` repeats the search of a TLA+ module, such as `[{N: [2, 3], Faults: 1}]`. A row with lists stands for every combination of their values."},
		"controls": {Type: "object", PropertyNames: &jsonschema.Schema{Pattern: "^[a-z0-9][a-z0-9-]*$"},
			Description: "Named changes under which the check must fail. If the check passes under one, the bounds are too small to detect that bug, and mc exits with code 1. " +
				"A control has the constants to change (`set`), another version (`release`), or both. Its optional key `violates` lists the properties that must fail.",
			AdditionalProperties: &jsonschema.Schema{Type: "object", MinProperties: jsonschema.Ptr(1), AdditionalProperties: &jsonschema.Schema{Types: []string{"string", "number"}},
				Properties: map[string]*jsonschema.Schema{
					"set":      {Type: "object", Description: "The constants that the control changes."},
					"violates": {Types: []string{"array", "string"}, Items: text(""), Description: "The properties that must all fail. Default: any one property that holds without the control."},
				}}},
		"prove": {Type: "object", Required: []string{"inductive"}, AdditionalProperties: nothing(),
			Description: "Makes the spec a proof instead of a search. The invariants under `check` must follow from an inductive invariant of the TLA+ module.",
			Properties: map[string]*jsonschema.Schema{
				"inductive":  texts("The lemmas of the inductive invariant, as for `mc prove --invariant`."),
				"any":        texts("The constants whose values are arbitrary, as for `mc prove --any`."),
				"max_int":    positive("The bound on integers, which applies unless a proof without bounds succeeds. Default: 3."),
				"max_length": positive("The same bound on the length of sequences. Default: 3."),
				"parameters": {Type: "object", Description: "The constants whose values complete the title. Each has the words before its value (`given`) and the words for an arbitrary value (`any`).",
					AdditionalProperties: &jsonschema.Schema{Type: "object", AdditionalProperties: nothing(), Properties: map[string]*jsonschema.Schema{"given": text(""), "any": text("")}}},
				"caveat": text("A sentence that says what the theorem does not cover."),
			}},
		"never": predicates("A condition that must never be true, written as a predicate. To check several conditions, use a map from names to predicates."),
		"eventually_always": predicates("A condition that must become true and stay true once the faults stop, written as a predicate. " +
			"To check several conditions, use a map from names to predicates."),
		"goal": predicates("A condition that mc should try to reach, written as a predicate. mc finds a shortest trace that makes the condition true. " +
			"For several goals, use a map from names to predicates."),
		"symmetry": {Enum: []any{"on", "off", true, false}, Description: "Set to `on` to shrink the search by merging states that differ only in the names of interchangeable nodes (symmetry reduction)."},
		"limits": {Type: "object", AdditionalProperties: nothing(), Description: "Limits that stop the search early.", Properties: map[string]*jsonschema.Schema{
			"time":   text("Time limit, such as 60s."),
			"memory": text("Memory limit, such as 1GiB."),
			"states": positive("Maximum number of distinct states. Unlike a time limit, a state limit gives the same result on every machine."),
			"depth":  positive("Maximum search depth."),
		}},
		"liveness":   {Type: "array", Description: "Liveness properties that are relevant to this spec but that it does not check. mc reminds you to check them separately.", Items: &jsonschema.Schema{Enum: words(livenessClaims(t))}},
		"fairness":   text("The fairness assumption for liveness checks, which says which actions must eventually run. Use `none` to assume no fairness."),
		"refs":       texts("The KIPs and tickets that the spec is about."),
		"steps":      {Type: "array", Description: "A script: a fixed sequence of steps that mc runs instead of searching. Each step has one command and optional assertions about the resulting state.", Items: &jsonschema.Schema{Types: []string{"object", "string"}}},
		"incident":   text("For a copy of the Kafka module, the path of a trace or script of the Go model. mc searches every timing of its events, as `mc replay` does with `--as`."),
		"any_timing": {Type: "boolean", Description: "Makes a script a search of every run that has its writes and faults in their order, as the flag `--any-timing` does."},
		"exported":   {Type: "boolean", Description: "Marks a script that `mc show --format script` wrote. It keeps the bounds of its mode or version unless its steps need others. A failed step then gives exit code 3 instead of 1."},
		"clock": {Type: "object", AdditionalProperties: text("A duration, such as 30s."), Description: "Makes a script simulate time, and sets its timeouts. " +
			"The script reference explains the keys: `lag`, `check`, `session`, `fetch_wait`, `checkpoint` and `request`."},
	}
}

// predicates are one predicate: a text, or texts by name.
func predicates(doc string) *jsonschema.Schema {
	return &jsonschema.Schema{Types: []string{"string", "boolean", "object"}, AdditionalProperties: text("A predicate."), Description: doc}
}

// livenessClaims are those of all models.
func livenessClaims(t *testing.T) (names []string) {
	t.Helper()
	for _, e := range shipped.Models {
		v, err := e.Vocabulary(nil)
		if err != nil {
			t.Fatal(err)
		}
		names = append(names, v.Liveness...)
	}
	return names
}

// expectationSchema is a verdict, alone or with a number of steps or states.
func expectationSchema() *jsonschema.Schema {
	word := &jsonschema.Schema{}
	counted := &jsonschema.Schema{Type: "object", MinProperties: jsonschema.Ptr(1), MaxProperties: jsonschema.Ptr(1),
		Properties: map[string]*jsonschema.Schema{}, AdditionalProperties: nothing()}
	for _, v := range specfile.Verdicts() {
		word.Enum = append(word.Enum, v)
		if (specfile.Expectation{Verdict: model.Verdict(v)}).HasTrace() {
			counted.Properties[v] = &jsonschema.Schema{Type: "integer", Minimum: jsonschema.Ptr(1.0), Description: "The number of states in the shortest trace, including the initial state. For a liveness property, the trace is a shortest prefix plus the shortest cycle from there."}
		}
	}
	withSteps := &jsonschema.Schema{Type: "string", Pattern: `^(FAILS|violated|reached|reachable) \([0-9]+ steps?\)$`}
	return &jsonschema.Schema{AnyOf: []*jsonschema.Schema{word, withSteps, counted}}
}

func constantsSchema(constants []model.Constant) *jsonschema.Schema {
	s := &jsonschema.Schema{Properties: map[string]*jsonschema.Schema{}, AdditionalProperties: nothing()}
	for _, c := range constants {
		p := &jsonschema.Schema{Description: c.Doc + " Default: " + c.Default + "."}
		switch {
		case c.Switch:
			p.Enum = []any{true, false, "on", "off"}
		case c.Choices != nil:
			for _, choice := range c.Choices {
				p.Enum = append(p.Enum, choice)
			}
		default:
			p.Type = "integer"
			p.Minimum, p.Maximum = jsonschema.Ptr(float64(c.Min)), jsonschema.Ptr(float64(c.Max))
		}
		s.Properties[c.Name] = p
		s.PropertyOrder = append(s.PropertyOrder, c.Name)
	}
	return s
}

// addFormerNames lets an editor accept the specs that mc still loads.
func addFormerNames(s *jsonschema.Schema, table former.Table) {
	successors := map[string][]string{}
	maps.Copy(successors, table.Splits)
	for name, current := range table.Constants {
		successors[name] = []string{current}
	}
	for _, name := range slices.Sorted(maps.Keys(successors)) {
		p := *s.Properties[successors[name][0]]
		p.Deprecated, p.Description = true, "The former name of "+strings.Join(successors[name], " and ")+"."
		s.Properties[name] = &p
		s.PropertyOrder = append(s.PropertyOrder, name)
	}
}

// addSettings adds the configuration settings to the schema of a model's constants.
func addSettings(s *jsonschema.Schema, settings []assess.Setting) {
	for _, setting := range settings {
		for _, name := range setting.Names {
			p := jsonschema.Schema{Description: "The Kafka setting of this name."}
			switch {
			case s.Properties[name] != nil:
				continue
			case setting.Sets != "":
				p = *s.Properties[setting.Sets]
			case setting.Others != "":
				p.Types, p.Pattern = []string{"integer", "string"}, "^[0-9]+$"
			default:
				for _, value := range slices.Sorted(maps.Keys(setting.Values)) {
					p.Enum = append(p.Enum, value)
					if unquoted := any(nil); json.Unmarshal([]byte(value), &unquoted) == nil {
						p.Enum = append(p.Enum, unquoted)
					}
				}
			}
			s.Properties[name], s.PropertyOrder = &p, append(s.PropertyOrder, name)
		}
	}
}

// words are strings as the values of an enum.
func words(names []string) (out []any) {
	for _, name := range names {
		out = append(out, name)
	}
	return out
}

func text(doc string) *jsonschema.Schema {
	return &jsonschema.Schema{Type: "string", Description: doc}
}

// nothing is a schema that no value fits.
func nothing() *jsonschema.Schema { return &jsonschema.Schema{Not: &jsonschema.Schema{}} }

// TestKeysAreDocumented: the page names every key that a spec may have (H3).
func TestKeysAreDocumented(t *testing.T) {
	page, err := os.ReadFile("../../../docs/reference/spec-format.md")
	if err != nil {
		t.Fatal(err)
	}
	for _, key := range specfile.Keys() {
		if !regexp.MustCompile("(?m)^\\| (`[a-z_]+`, )*`" + key + "`").Match(page) {
			t.Errorf("no row of the page on specs has the key %s", key)
		}
	}
}
