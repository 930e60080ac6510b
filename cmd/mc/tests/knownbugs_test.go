package main

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
	"text/template"

	"mc/internal/check/specfile"
	"mc/internal/test/testtier"
	"mc/model"
	"mc/model/kafka"
)

const knownBugsPage = "../../../docs/kafka/known-bugs.md"

// bugGroups lists the bugs outside specs/bugs, each by the directory and name prefix of its specs.
var bugGroups = []struct{ heading, bugs string }{
	{"Replica fetchers and retries", "fetchers/kafka-8012 fetchers/kafka-8346 fetchers/kafka-9338 fetchers/kafka-13207 fetchers/kafka-14010 brokers/kafka-18991 init/kafka-18723"},
	{"Controllers and ZooKeeper", "news/kafka-1382 news/kafka-6082 news/kafka-15109"},
	{"Producers and consumers", "clients/producer-retry clients/kafka-725 clients/kafka-1148 clients/kafka-2960 clients/kafka-14372 clients/kafka-20716"},
	{"Reassignments", "reassign/kafka-1097 reassign/kafka-5758 reassign/kafka-9539 reassign/kafka-15665 reassign/kafka-16121"},
	{"Log recovery and checkpoint files", "files/kafka-851 files/kafka-6604 files/kafka-10101 files/kafka-10471 files/kafka-10778 files/kafka-13773 files/kafka-16234 files/kafka-21954"},
	{"Retention and the log start offset", "logstart/kafka-2143 logstart/kafka-2477 logstart/kafka-3978 logstart/kafka-5634 logstart/kafka-7104 logstart/kafka-12996"},
	{"Tiered storage", "tiers/kafka-15241 tiers/kafka-16146 tiers/kafka-16452"},
}

// bugNotes holds, by ticket, the list items that neither the specs nor the release history supply.
var bugNotes = map[string][]string{
	"KAFKA-6604":  {"Since Kafka 2.2, clients no longer see the latest offset move backward, because a new leader delays reporting it (KIP-207)."},
	"KAFKA-9807":  {"The releases above are those of KAFKA-9835."},
	"KAFKA-10471": {"Not covered: The spec shows the corrupt time index, but does not show retention deleting a segment as a result."},
	"KAFKA-10778": {"Not covered: In Kafka, a failed append can also advance the log end offset without updating the index. The spec's append fails before that offset advances."},
	"KAFKA-21954": {"Not covered: Kafka elects the broker only after the broker has reported the replica's new directory. If the controller unfences the broker before that report, the broker stays in the ELR with an empty log, but another ELR member can win the next election."},
	"KAFKA-16121": {"Not covered: During a real migration, brokers change the ISR with AlterPartition requests. In the spec, they write to ZooKeeper."},
}

type bugGroup struct {
	Heading string
	Bugs    []bugEntry
}

type bugEntry struct {
	Title, About, Fix, Violated, Changes, Specs, Refs string

	Facts []string // list items about releases and limits
}

// TestKnownBugsPage compares the page with the specs, the release history and the recorded matrix.
// With -update, it writes the page.
func TestKnownBugsPage(t *testing.T) {
	testtier.Long(t)
	layout, err := template.ParseFiles("testdata/known-bugs.md.tmpl")
	if err != nil {
		t.Fatal(err)
	}
	all := allProgress(t)
	recovery := slices.DeleteFunc(slices.Clone(all), func(s *specfile.Spec) bool { return !strings.HasPrefix(s.Name, "kip-966-") })
	facts := readReleaseFacts(t)
	groups := knownBugs(t, facts)
	var page strings.Builder
	if err := layout.Execute(&page, map[string]any{"Groups": groups, "Liveness": livenessRows(all), "Recovery": recovery,
		"Searches": facts.otherSearches(), "Behaviors": facts.otherBehaviors()}); err != nil {
		t.Fatal(err)
	}
	for _, b := range kafka.History {
		for _, fact := range append(historyNotes(b), historySource(b), b.Only) {
			if !strings.Contains(page.String(), fact) {
				t.Errorf("the page omits %q from the history of %s", fact, b.Constant)
			}
		}
	}
	generated(t, knownBugsPage, page.String())
}

func knownBugs(t *testing.T, facts *releaseFacts) []bugGroup {
	core := bugGroup{Heading: "Truncation, ISR changes and elections"}
	for _, f := range allFailures(t) {
		core.Bugs = append(core.Bugs, describeBug(t, f, facts))
	}
	groups, byDir := []bugGroup{core}, map[string][]*specfile.Spec{}
	for _, g := range bugGroups {
		group := bugGroup{Heading: g.heading}
		for bug := range strings.FieldsSeq(g.bugs) {
			dir, id, _ := strings.Cut(bug, "/")
			if byDir[dir] == nil {
				byDir[dir] = specsIn(t, dir)
			}
			specs := slices.DeleteFunc(slices.Clone(byDir[dir]), func(s *specfile.Spec) bool { return !strings.HasPrefix(s.Name, id+"-") })
			group.Bugs = append(group.Bugs, describeBug(t, failure{id: id, specs: specs}, facts))
		}
		groups = append(groups, group)
	}
	return groups
}

func (f failure) specNames() (names []string) {
	for _, s := range f.specs {
		names = append(names, s.Name)
	}
	return names
}

// These patterns match sentences about a spec, which the page restates as facts about the fix.
var (
	sameScenario = regexp.MustCompile(`This (?:spec|script) runs the same scenario as \S+ with the fix from Kafka (?:[\d.]+,? |and )*[\d.]+\. (?:With the fix, )?`)
	twoReplicas  = regexp.MustCompile(`This spec uses two replicas\.`)
)

// describeBug builds an entry from the bug's first spec and its fixed counterpart.
func describeBug(t *testing.T, f failure, facts *releaseFacts) bugEntry {
	if len(f.specs) == 0 {
		t.Fatalf("%s has no specs", f.id)
	}
	s := f.specs[0]
	e := bugEntry{Title: strings.TrimSuffix(s.Title, " (scripted example)"), About: strings.TrimSpace(s.Doc + " " + s.About)}
	if fixed := f.sibling(s, "fixed"); fixed != nil {
		e.Fix, _, _ = strings.Cut(strings.TrimSpace(fixed.Doc+" "+fixed.About), " What operators see")
		e.Fix = sameScenario.ReplaceAllString(e.Fix, "With the fix, ")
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
			e.Changes = fmt.Sprintf("Fix in the model: version `%s` instead of `%s`.", to, from)
		}
	}
	e.About, e.Fix = bugMarkdown(e.About), bugMarkdown(e.Fix)
	if _, err := shipped.Resolve(s); err != nil {
		t.Fatal(err)
	}
	searches, searched := facts.takeSearches(f)
	e.Facts = slices.Concat(facts.takeHistory(t, f), bugNotes[titleTicket(s)], searches)
	specs := slices.Concat(f.specNames(), searched)
	slices.Sort(specs)
	violated := slices.DeleteFunc(slices.Clone(s.Check), func(name string) bool { return s.Expect[name].Verdict != model.Violated })
	var refs []string
	for _, ref := range s.Refs {
		if strings.HasPrefix(ref, "KAFKA-") {
			refs = append(refs, fmt.Sprintf("[%s](https://issues.apache.org/jira/browse/%[1]s)", ref))
		} else if strings.HasPrefix(ref, "KIP-") {
			refs = append(refs, ref)
		}
	}
	e.Violated, e.Specs, e.Refs = codeList(violated), codeList(slices.Compact(specs)), strings.Join(refs, ", ")
	return e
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
		_, to, _ := strings.Cut(values, " → ")
		lead := "Fix in the model:"
		if purpose, ok := changePurposes[name+"="+to]; ok {
			lead = purpose + ":"
		}
		if i > 0 {
			lead = "Also set"
		}
		sentence := fmt.Sprintf("%s `%s=%s`", lead, strings.Trim(name, "`"), to)
		if effect, ok := changeEffects[name+"="+to]; ok {
			sentence += ", so that " + effect
		}
		sentences = append(sentences, sentence+".")
	}
	return strings.Join(sentences, " ")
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
// fetch_response_hw, which only narrows the search and is never part of a fix.
func protocolChanges(t *testing.T, a, b *specfile.Spec) []string {
	changes := differences(t, a, b)
	for _, c := range constantsOf(t, a) {
		if c.Name == "fetch_response_hw" || c.Choices == nil && !c.Switch && !slices.Contains(policies, c.Name) {
			changes = slices.DeleteFunc(changes, func(change string) bool { return strings.HasPrefix(change, "`"+c.Name+"`") })
		}
		for i := range changes {
			changes[i] = strings.Replace(changes[i], "`"+c.Name+"`", "`"+c.Name+"`", 1)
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
