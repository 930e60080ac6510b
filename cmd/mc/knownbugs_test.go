package main

import (
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
	"text/template"

	"github.com/google/go-cmp/cmp"

	"mc/internal/testtier"
	"mc/model"
	"mc/run/registry"
	"mc/run/specfile"
)

const knownBugsPage = "../../docs/reference/known-bugs.md"

// bugGroups lists the bugs outside specs/bugs: the name prefix of the specs
// for each bug, and the affected releases.
var bugGroups = []struct {
	heading, dir string
	bugs         [][2]string
}{
	{"Replica fetchers and retries", "fetchers", [][2]string{
		{"kafka-8012", "2.1.1"}, {"kafka-8346", "2.2 and earlier"}, {"kafka-9338", "2.1 to 2.4"},
		{"kafka-13207", "2.8.0"}, {"kafka-14010", "2.7 to 3.2.0"}}},
	{"Stale Fetch responses", "brokers", [][2]string{{"kafka-18991", "2.8 to 3.9.0, and 4.0.0"}}},
	{"Controllers and ZooKeeper", "news", [][2]string{
		{"kafka-1382", "before 0.8.2"}, {"kafka-6082", "before 2.1"}, {"kafka-15109", "none, because the bug was fixed before 3.6.0 was released"}}},
	{"Producers and consumers", "clients", [][2]string{
		{"producer-retry", "all releases, if the producer does not enable idempotence"}, {"kafka-725", "none, because the bug existed only in development builds before 0.10.0"},
		{"kafka-1148", "before 0.10.0"}, {"kafka-2960", "before 0.10.0"},
		{"kafka-14372", "2.4 to 3.3.1"}, {"kafka-20716", "0.11 and later"}}},
	{"Reassignments", "reassign", [][2]string{
		{"kafka-1097", "before 0.8.1"}, {"kafka-5758", "0.11 and earlier"}, {"kafka-9539", "2.5 and earlier"},
		{"kafka-15665", "3.7 and earlier, with KRaft"}, {"kafka-16121", "every release that supports migration from ZooKeeper to KRaft"}}},
	{"Log recovery and checkpoint files", "files", [][2]string{
		{"kafka-851", "0.8"}, {"kafka-6604", "every release in ZooKeeper mode. Since Kafka 2.2, clients no longer see the latest offset move backward, because a new leader delays reporting it (KIP-207)"},
		{"kafka-10101", "2.7 and earlier"}, {"kafka-10471", "2.7 and earlier"}, {"kafka-10778", "1.0 to 2.7"},
		{"kafka-13773", "2.8 to 3.2.0"}, {"kafka-16234", "3.7.0"}}},
	{"Retention and the log start offset", "logstart", [][2]string{
		{"kafka-2143", "0.9.0.0 and earlier"}, {"kafka-2477", "0.8.2 and earlier"}, {"kafka-3978", "1.0.1 and earlier"},
		{"kafka-5634", "0.11.0.0 and earlier"}, {"kafka-7104", "1.0.0, 1.0.1 and 1.1.0"}, {"kafka-12996", "2.8.0"}}},
	{"Tiered storage", "tiers", [][2]string{
		{"kafka-15241", "3.6"}, {"kafka-16146", "3.6 and 3.7"}, {"kafka-16452", "3.6 and 3.7"}}},
}

type bugGroup struct {
	Heading string
	Bugs    []bugEntry
}

type bugEntry struct {
	Title, About, Fix, Affected, Changes, Versions, Specs, Refs string

	Violated []string
}

// TestKnownBugsPage compares the page with the specs. With -update, it writes the page.
func TestKnownBugsPage(t *testing.T) {
	testtier.Long(t)
	layout, err := template.ParseFiles("testdata/known-bugs.md.tmpl")
	if err != nil {
		t.Fatal(err)
	}
	all := allProgress(t)
	recovery := slices.DeleteFunc(slices.Clone(all), func(s *specfile.Spec) bool { return !strings.HasPrefix(s.Name, "kip-966-") })
	var page strings.Builder
	if err := layout.Execute(&page, map[string]any{"Groups": knownBugs(t), "Liveness": livenessRows(all), "Recovery": recovery}); err != nil {
		t.Fatal(err)
	}
	if *update {
		if err := os.WriteFile(knownBugsPage, []byte(page.String()), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	old, err := os.ReadFile(knownBugsPage)
	if err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff(string(old), page.String()); diff != "" {
		t.Errorf("%s is out of date; run go test ./cmd/mc -run TestKnownBugsPage -update\n%s", knownBugsPage, diff)
	}
}

func knownBugs(t *testing.T) []bugGroup {
	core := bugGroup{Heading: "Truncation, ISR changes and elections"}
	for _, f := range allFailures(t) {
		core.Bugs = append(core.Bugs, describeBug(t, f, ""))
	}
	groups := []bugGroup{core}
	for _, g := range bugGroups {
		group, specs := bugGroup{Heading: g.heading}, specsIn(t, g.dir)
		for _, bug := range g.bugs {
			f := failure{id: bug[0]}
			for _, s := range specs {
				if strings.HasPrefix(s.Name, f.id+"-") {
					f.specs = append(f.specs, s)
				}
			}
			group.Bugs = append(group.Bugs, describeBug(t, f, bug[1]))
		}
		groups = append(groups, group)
	}
	return groups
}

// These patterns match sentences about a spec, which the page restates as facts about the fix.
var (
	sameScenario = regexp.MustCompile(`This (?:spec|script) runs the same scenario as \S+ with the fix from Kafka`)
	twoReplicas  = regexp.MustCompile(`This spec uses two replicas\.`)
)

// describeBug builds an entry from the bug's first spec and its fixed counterpart.
func describeBug(t *testing.T, f failure, affected string) bugEntry {
	if len(f.specs) == 0 {
		t.Fatalf("%s has no specs", f.id)
	}
	s := f.specs[0]
	e := bugEntry{Title: strings.TrimSuffix(s.Title, " (scripted example)"), About: strings.TrimSpace(s.Doc + " " + s.About), Affected: affected}
	if fixed := f.sibling(s, "fixed"); fixed != nil {
		e.Fix, _, _ = strings.Cut(strings.TrimSpace(fixed.Doc+" "+fixed.About), " What operators see")
		e.Fix = sameScenario.ReplaceAllString(e.Fix, "The fix was released in Kafka")
		e.Fix = twoReplicas.ReplaceAllString(e.Fix, "mc confirms this fix for two replicas.")
		e.Fix = strings.NewReplacer("This spec", "The spec "+fixed.Name, "This script", "The spec "+fixed.Name).Replace(e.Fix)
		from, to := writtenVersion(t, s), writtenVersion(t, fixed)
		for _, spec := range []*specfile.Spec{s, fixed} { // expands release aliases such as 1.1
			if _, err := shipped.Resolve(spec); err != nil {
				t.Fatal(err)
			}
		}
		// Two versions can also differ in constants that are unrelated to this bug.
		changes := protocolChanges(t, s, fixed)
		e.Changes = describeChanges(changes)
		if from != to && (len(changes) > 1 || len(changes) == 1 && strings.HasPrefix(changes[0], "`generation`")) {
			e.Changes = ""
			e.Versions = fmt.Sprintf("To reproduce the bug, mc models %s. To check the fix, mc models %s.", describeVersion(from), describeVersion(to))
		}
	}
	e.About, e.Fix = bugMarkdown(e.About), bugMarkdown(e.Fix)
	var specs, refs []string
	for _, other := range f.specs {
		specs = append(specs, "`"+other.Name+"`")
	}
	for _, ref := range s.Refs {
		if strings.HasPrefix(ref, "KAFKA-") {
			refs = append(refs, fmt.Sprintf("[%s](https://issues.apache.org/jira/browse/%[1]s)", ref))
		} else if strings.HasPrefix(ref, "KIP-") {
			refs = append(refs, ref)
		}
	}
	e.Violated, e.Specs, e.Refs = describeViolated(t, s), strings.Join(specs, ", "), strings.Join(refs, ", ")
	return e
}

// describeViolated says what each property that the spec violates requires.
func describeViolated(t *testing.T, s *specfile.Spec) (sentences []string) {
	entry, err := shipped.Resolve(s)
	if err != nil {
		t.Fatal(err)
	}
	m, err := entry.Vocabulary(s.Constants())
	if err != nil {
		t.Fatal(err)
	}
	lead := "The bug violates"
	for _, name := range s.Check {
		if s.Expect[name].Verdict != model.Violated {
			continue
		}
		i := slices.IndexFunc(m.Properties, func(p registry.Property) bool { return p.Name == name })
		if i < 0 {
			t.Fatalf("%s: there is no property %s", s.Name, name)
		}
		rule, _, _ := strings.Cut(strings.TrimSuffix(m.Properties[i].Doc, "."), ". ")
		sentences = append(sentences, fmt.Sprintf("%s the [property](properties.md) `%s`, which says that %s.", lead, name, strings.ToLower(rule[:1])+rule[1:]))
		lead = "The bug also violates"
	}
	return sentences
}

// changeEffects explains the changes of constants whose names and values do not speak for themselves.
var changeEffects = map[string]string{
	"`broker_min_insync_replicas`=0":          "brokers use the controller's value of `min.insync.replicas`",
	"`cache_without_batch_epochs`=off":        "records carry their leader epoch",
	"`fetch_response_log_start`=with-records": "the leader reads the log start offset together with the records",
	"`out_of_range`=truncate":                 "a follower with a longer log truncates instead of halting",
	"`truncation`=epoch-pair":                 "the leader returns both an epoch and its end offset",
	"`two_step_isr_expansion`=off":            "the leader checks the follower and builds the request in one step",
	"`unassigned_fetch`=answered":             "the leader responds normally to a fetch from a removed replica",
	"`unclean_elections`=0":                   "no unclean leader election can happen",
}

// changePurposes introduces the changes of constants that are not fixes to Kafka's code.
var changePurposes = map[string]string{
	"`fsync_each_write`=on":   "To model a flush after every write",
	"`strict_min_isr_hw`=off": "To model the behavior before Kafka 3.7",
	"`unclean_elections`=0":   "To avoid the problem in the model",
}

// describeChanges turns the result of protocolChanges into instructions.
func describeChanges(changes []string) string {
	var sentences []string
	for i, change := range changes {
		name, values, _ := strings.Cut(change, " ")
		from, to, _ := strings.Cut(values, " → ")
		lead := "To apply the fix in the model,"
		if purpose, ok := changePurposes[name+"="+to]; ok {
			lead = purpose + ","
		}
		if i > 0 {
			lead = "Also"
		}
		sentence := fmt.Sprintf("%s change the [constant](constants.md) %s from `%s` to `%s`", lead, name, from, to)
		if effect, ok := changeEffects[name+"="+to]; ok {
			sentence += ", so that " + effect
		}
		sentences = append(sentences, sentence+".")
	}
	return strings.Join(sentences, " ")
}

// describeVersion names a protocol version in Kafka's terms.
func describeVersion(version string) string {
	switch {
	case version == "hw-truncation":
		return "Kafka before 0.11"
	case strings.HasPrefix(version, "kip-"):
		return "Kafka's replication protocol as it was after " + strings.ToUpper(version)
	}
	return "Kafka " + version
}

// writtenVersion returns the protocol version that a spec names. Call it before resolving the spec.
func writtenVersion(t *testing.T, s *specfile.Spec) string {
	entry, ok := models().Find(s.Model)
	if !ok {
		t.Fatalf("%s: there is no model %s", s.Name, s.Model)
	}
	if err := s.Adopt(entry.Variants().Key()).Err(); err != nil {
		t.Fatal(err)
	}
	return s.Constants()["generation"]
}

// bugIdentifier matches a spec name or a Kafka setting, and the space before it.
var bugIdentifier = regexp.MustCompile(` ([a-z][a-z0-9-]*-(?:broken|fixed)\b|[a-z][a-z-]+(?:\.[a-z]+)+(?:=\w+)?|acks=\w+)`)

// bugMarkdown formats a spec's plain-text description for the page.
func bugMarkdown(text string) string {
	text = strings.Replace(text, " What operators see", "\n\nSymptoms in a real cluster", 1)
	return bugIdentifier.ReplaceAllString(text, " `${1}`")
}

// protocolChanges lists the differences between two specs, except for bounds and for
// reply_hw, which only narrows the search and is never part of a fix.
func protocolChanges(t *testing.T, a, b *specfile.Spec) []string {
	changes := differences(t, a, b)
	for _, c := range constantsOf(t, a) {
		if c.Name == "reply_hw" || c.Choices == nil && !c.Switch && !slices.Contains(policies, c.Name) {
			changes = slices.DeleteFunc(changes, func(change string) bool { return strings.HasPrefix(change, "`"+c.Name+"`") })
		}
		for i := range changes {
			changes[i] = strings.Replace(changes[i], "`"+c.Name+"`", "`"+c.Display()+"`", 1)
		}
	}
	return changes
}

// livenessRows reports which liveness properties distinguish each bug from its fix.
func livenessRows(all progress) (rows []string) {
	for _, s := range all {
		if !broken(s) {
			continue
		}
		var detect, miss []string
		for _, p := range s.Check {
			if all.tell(s, p) {
				detect = append(detect, "`"+p+"`")
			} else {
				miss = append(miss, "`"+p+"`")
			}
		}
		rows = append(rows, fmt.Sprintf("`%s` | `%s` | %s | %s", s.Name, s.Fairness, strings.Join(detect, ", "), strings.Join(miss, ", ")))
	}
	return rows
}

// titleTicket returns the part of a spec's title before the colon.
func titleTicket(s *specfile.Spec) string {
	prefix, _, _ := strings.Cut(s.Title, ": ")
	return prefix
}
