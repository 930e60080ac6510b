package names_test

import (
	"context"
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"
	"testing"

	"mc/internal/check/diagnose"
	"mc/internal/check/load"
	"mc/internal/check/names"
	"mc/internal/check/registry"
	"mc/internal/check/specfile"
	"mc/internal/check/suite"
	"mc/internal/cli"
	"mc/internal/test/testtier"
	"mc/invariants/kafka"
	"mc/model/kafka/script"
	"mc/specs"
	"mc/traces/render"
)

var (
	entry   = registry.OfLanguage(*kafka.Template, script.Language())
	shipped = suite.Suite{Models: registry.Models{entry}, Specs: suite.Specs{Files: specs.Files, Dir: "specs"}}
)

const head = "name: own\nmodel: kafka\n"

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

// mc runs a command that must end with the given code, and returns its output.
func mc(t *testing.T, code int, args ...string) string {
	t.Helper()
	t.Setenv("MC_CACHE", "off")
	var out strings.Builder
	if got := cli.Main(shipped, args, &out, &out); int(got) != code {
		t.Fatalf("mc %q exits with %d, want %d:\n%s", args, got, code, &out)
	}
	return out.String()
}

func writeSpec(t *testing.T, text string) string {
	t.Helper()
	file := t.TempDir() + "/own.yaml"
	if err := os.WriteFile(file, []byte(text), 0o666); err != nil {
		t.Fatal(err)
	}
	return file
}

// resolve returns a spec with the given flags applied, or its control if it has one.
func resolve(text string, flags map[string]string) (*specfile.Spec, error) {
	spec, err := specfile.Parse("own.yaml", []byte(head+text))
	if err != nil {
		return nil, err
	}
	req := load.Request{WithControls: true}
	for name, value := range flags {
		req.Set = append(req.Set, name+"="+value)
	}
	target, err := load.New(load.Host{Suite: shipped, Notify: func(string) {}}, req).Spec(context.Background(), spec)
	if err == nil && spec.Controls != nil {
		spec = target.Controls[0].Spec
	}
	return spec, err
}

// TestEveryConstantInEveryPlace compares each value of each setting, with the constants that it stands for.
func TestEveryConstantInEveryPlace(t *testing.T) {
	testtier.Long(t)
	type synonym struct {
		name, value string
		means       map[string]string
	}
	var synonyms []synonym
	for _, s := range must(names.Settings(entry.WithFiles(shipped.Specs.Files))) {
		for _, name := range slices.DeleteFunc(append(s.Names, strings.ToUpper(s.Names[0])), func(n string) bool { return !names.IsSetting(n) }) {
			if s.Sets != "" {
				synonyms = append(synonyms, synonym{name, "1", map[string]string{s.Sets: "1"}})
			}
			for value, means := range s.Values {
				synonyms = append(synonyms, synonym{name, value, means})
			}
		}
	}
	trace := must(render.Read(strings.NewReader(mc(t, 0, "show", "kip-101-data-loss", "--format", "json"))))
	valuesOf := func(spec *specfile.Spec, err error) (string, error) {
		if err != nil {
			return "", err
		}
		return fmt.Sprint(must(registry.Values(entry, spec.Constants()))), nil
	}
	asYAML := func(set map[string]string) (text string) {
		for name, value := range set {
			text += fmt.Sprintf("%s: %q, ", name, value)
		}
		return "{" + strings.TrimSuffix(text, ", ") + "}"
	}
	for place, try := range map[string]func(set map[string]string) (string, error){
		"flag": func(set map[string]string) (string, error) { return valuesOf(resolve("release: 4.1", set)) },
		"spec": func(set map[string]string) (string, error) {
			return valuesOf(resolve("release: 4.1\nset: "+asYAML(set), nil))
		},
		"listing": func(set map[string]string) (string, error) {
			spec := must(specfile.Parse("own.yaml", []byte(head+"release: 4.1\nset: "+asYAML(set))))
			must(shipped.Reader().Resolve(spec))
			values, err := registry.Values(entry, spec.Constants())
			return fmt.Sprint(values), err
		},
		"control": func(set map[string]string) (string, error) {
			return valuesOf(resolve("controls: {c: {release: 4.1, set: "+asYAML(set)+"}}", nil))
		},
		"replay": func(set map[string]string) (string, error) {
			rules := diagnose.Rules{As: "4.1"}
			for name, value := range set {
				rules.Set = append(rules.Set, diagnose.Value{Name: name, Text: value})
			}
			c, err := rules.Compare(registry.WithFiles(shipped.Models, specs.Files), trace)
			if err != nil {
				return "", err
			}
			return c.Names[1], nil
		},
	} {
		accepted := 0
		for _, s := range synonyms {
			want, refusal := try(s.means)
			got, err := try(map[string]string{s.name: s.value})
			if place == "replay" && len(s.means) == 0 { // The name lists the defaults that were restored.
				got, _, _ = strings.Cut(got, " ")
			}
			if got != want || (err == nil) != (refusal == nil) {
				t.Errorf("%s: %s=%s differs from %v:\n%s, %v\n%s, %v", place, s.name, s.value, s.means, got, err, want, refusal)
			} else if err == nil {
				accepted++
			}
		}
		if t.Logf("%s accepts %d of %d", place, accepted, len(synonyms)); accepted < len(synonyms)*3/4 {
			t.Errorf("%s: too few values are valid to test the names", place)
		}
	}
}

func TestEveryPropertyInEveryPlace(t *testing.T) {
	testtier.Long(t)
	means := map[string][]string{}
	for _, p := range must(entry.Vocabulary(nil)).Properties {
		others := slices.Clone(p.Aliases)
		for _, phrase := range entry.Profile(nil).Guarantees[p.Name] {
			others = append(others, phrase, strings.ToUpper(phrase), strings.ReplaceAll(phrase, " ", "-"))
		}
		for _, name := range others {
			means[name] = slices.Compact(append(means[name], p.Name))
		}
	}
	means["Committed offsets are never lost"] = []string{"committed-on-leader", "committed-somewhere"}
	means["the high watermark never exceeds an ISR member's LEO"] = []string{"every-hw-within-isr"}
	for name, want := range means {
		if slices.Contains(want, "every-hw-within-isr") { // It replaces the other variants.
			want = []string{"every-hw-within-isr"}
		}
		spec, err := resolve(fmt.Sprintf("check: [%q]\nexpect: {%[1]q: holds}\ncontrols: {c: {release: 2.1, violates: %[1]q}}", name), nil)
		if err != nil || !slices.Equal(spec.Check, want) || !slices.Equal(slices.Sorted(maps.Keys(spec.Expect)), slices.Sorted(slices.Values(want))) {
			t.Errorf("%s: checks %v and expects %v, want %v; error: %v", name, spec.Check, spec.Expect, want, err)
		}
	}
}

func TestOverridesOfSettings(t *testing.T) {
	const elr = "eligible.leader.replicas.version"
	for _, test := range []struct{ spec, flag, want string }{
		{"set: {replication.factor: 2}", "replicas=4", "replicas=4"},
		{"set: {replicas: 2}", "replication.factor=4", "replicas=4"},
		{"set: {unclean.leader.election.enable: true}", "unclean.leader.election.enable=false", "unclean_elections=0"},
		{"set: {flush.messages: 1}", "log.flush.interval.messages=500", "fsync_each_write=off"},
		{"release: 2.1", "generation=3.7", "generation=3.7"},
		{"set: {release: 2.1}", "release=3.7", "generation=3.7"},
		{"release: 4.0\nset: {" + elr + ": 1}", "records=1", "elr=on"},
		{"release: 4.0\nset: {" + elr + ": 1}", elr + "=0", "elr=off"},
		{"release: 4.0.1\nset: {" + elr + ": 1}", "records=1", "kafka_version=4.0.1"},
		{"release: 4.1\nset: {" + elr + ": 1}", "release=4.0", "elr=on"},
		{"release: 4.1\nset: {" + elr + ": 1}", "release=3.9", "elr=off"},
		{"release: 4.1\nset: {" + elr + ": 1}\ncontrols: {c: {release: 4.0}}", "records=1", "elr=on"},
		{"release: 4.1\ncontrols: {c: {release: 4.0}}", elr + "=1", "elr=on"},
		{"release: 4.1\ncontrols: {c: {release: 3.9}}", elr + "=1", "elr=off"},
		{"release: 4.0\nset: {" + elr + ": 0}\ncontrols: {c: {release: 4.1}}", "records=1", "elr=off"},
		{"set: {replication.factor: 2}\ncontrols: {c: {release: 2.1}}", "replicas=4", "replicas=4"},
		{"set: {replication.factor: 2}\ncontrols: {c: {release: 2.1}}", "release=3.7", "generation=2.1"},
	} {
		name, value, _ := strings.Cut(test.flag, "=")
		spec := must(resolve(test.spec, map[string]string{name: value}))
		name, value, _ = strings.Cut(test.want, "=")
		if got := must(registry.Values(entry, spec.Constants()))[name]; got != value {
			t.Errorf("%q with %s: %s=%s, want %s", test.spec, test.flag, name, got, value)
		}
	}
}

func TestDroppedSettingWarns(t *testing.T) {
	const spec = head + "release: 4.1\nset: {eligible.leader.replicas.version: 1}\n"
	for _, args := range [][]string{
		{writeSpec(t, spec), "--release", "3.9"},
		{writeSpec(t, spec), "--set", "release=3.9"},
		{writeSpec(t, spec+"controls: {c: {release: 3.9}}")},
	} {
		got := mc(t, 3, append([]string{"check", "--max-states", "1"}, args...)...)
		if strings.Count(got, "ignores eligible.leader.replicas.version=1 in release 3.9") != 1 {
			t.Errorf("%q: want one warning:\n%s", args, got)
		}
	}
}

func TestErrors(t *testing.T) {
	for text, want := range map[string]string{
		"relase: 3.9":                                                               `did you mean "release"`,
		"version: 3.9":                                                              "generation, goal",
		"release: 3.9\ngeneration: 2.1":                                             "keep one of them",
		"release: 3.9\nset: {release: 2.1}":                                         "given twice",
		"release: banana":                                                           "own.yaml:3:10",
		"set: {min.insync.replica: 2}":                                              `"min.insync.replicas"`,
		"set: {min.insync.replicas: ''}":                                            "own.yaml:3:28",
		"set: {replication.factor: 2, replicas: 3}":                                 "already set to 3",
		"set: {flush.messages: 1, log.flush.interval.messages: 9}":                  "already set to 9",
		"release: 3.9\nset: {eligible.leader.replicas.version: 1}":                  "needs release 4.0 or later",
		"controls: {c: {set: {unclean.leader.election.enable: 7}}}":                 "must be false or true",
		"check: [comitted offsets never lost]":                                      `"committed offsets never lost"`,
		"expect: {committed data never lost: holds, committed-somewhere: violated}": "two different expectations",
	} {
		if _, err := resolve(text, nil); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: got %v, want %s", text, err, want)
		}
	}
}

func TestKafkaNamesInSpec(t *testing.T) {
	testtier.Long(t)
	mc(t, 0, "check", writeSpec(t, head+`generation: kip-101
set: {replication.factor: 2, min.insync.replicas: 2, unclean.leader.election.enable: false}
check: [committed-on-leader]`))
}

func TestKafkaNamesInReplay(t *testing.T) {
	testtier.Long(t)
	for command, code := range map[string]int{"replay": 1, "show": 0} {
		got := mc(t, code, command, "kip-101-data-loss", "--set", "min.insync.replicas=1")
		if !strings.Contains(got, "min_insync_replicas=1") {
			t.Errorf("mc %s ignores the setting:\n%s", command, got)
		}
		mc(t, 2, command, "kip-101-data-loss", "--set", "num.io.threads=1")
		mc(t, 2, command, "kip-101-data-loss", "--set", "release=2.1", "--as", "3.7")
	}
}

func TestScriptUsesCurrentNames(t *testing.T) {
	text := mc(t, 0, "show", "kip-101-data-loss", "--format", "script")
	if !strings.Contains(text, " process_crashes:") {
		t.Errorf("the script does not set process_crashes:\n%s", text)
	}
	mc(t, 0, "check", writeSpec(t, text))
}

func TestGuaranteeVerdicts(t *testing.T) {
	testtier.Long(t)
	const name = "Committed offsets never lost"
	mc(t, 12, "check", "kip-101-data-loss", "--check", name)
	mc(t, 0, "check", "kip-101-data-loss", "--check", name, "--expect", name+"=violated")
	mc(t, 1, "check", "kip-101-fixed", "--check", name, "--expect", name+"=violated")
	spec := head + "release: kip-101\nset: {replication.factor: 2, records: 1, process_crashes: 1, session_expirations: 1, restart_before_fence: on}\n" +
		"check: [" + name + "]\ncontrols: {c: {violates: " + name + ", release: "
	mc(t, 0, "check", writeSpec(t, spec+"legacy}}"))
	mc(t, 1, "check", writeSpec(t, spec+"kip-101}}"))
}
