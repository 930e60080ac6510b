package main

import (
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"mc/internal/teaching/explain"
	terms "mc/internal/teaching/glossary"
	"mc/internal/test/testtier"
	"mc/model"
	"mc/model/profile/wording"
	"mc/traces/explanation/page"
)

const glossaryFile = "../../../docs/kafka/glossary.md"

// kafkaWords are those that a reader of Kafka's pages asks for, those of one line for one
// term each.
const kafkaWords = `partition, log
offset
replica
leader, follower
LEO, log end offset
high watermark, HW
committed
ISR, in-sync replicas
maximal ISR
min.insync.replicas
acks
acknowledged
leader epoch
partition epoch
broker epoch, incarnation
epoch cache, leader-epoch-checkpoint
truncation
legacy mode, legacy
epoch mode, epoch
divergence
controller
AlterPartition
fencing
session
clean leader election
unclean leader election
ELR, eligible leader replicas
last known leader, LastKnownElr
clean shutdown, unclean shutdown
page cache, flush
lag window, replica.lag.time.max.ms
reassignment
preferred leader
zombie leader
offline
under min ISR
under-replicated`

// glossaryTerms draws the pictures of the glossary once for all tests.
var glossaryTerms = sync.OnceValues(func() ([]explain.Term, error) {
	l, err := opened()
	if err != nil {
		return nil, err
	}
	return l.Glossary()
})

// glossary gathers all terms, with their pictures.
func glossary(t *testing.T) (*explain.Library, []explain.Term) {
	t.Helper()
	l := library(t)
	all, err := glossaryTerms()
	if err != nil {
		t.Fatal(err)
	}
	return l, all
}

// TestEveryTermIsTold: each word leads to one term, of one sentence and with a picture
// that a run of the model made; and whatever a term refers to is there.
func TestEveryTermIsTold(t *testing.T) {
	testtier.Long(t)
	l, all := glossary(t)
	find := func(word string) (found []string) {
		a, ok := l.Find(word)
		if !ok {
			t.Errorf("there is nothing to say on %s", word)
			return nil
		}
		for _, one := range a.Terms {
			if one.Sentence != "" {
				found = append(found, one.Name)
			}
		}
		return found
	}
	lines := strings.Split(kafkaWords, "\n")
	for _, line := range testtier.Sample(lines, 3) {
		words := strings.Split(line, ", ")
		first := find(words[0])
		for _, word := range words {
			if found := find(word); len(found) != 1 || !slices.Equal(found, first) {
				t.Errorf("%s leads to %v, and %s to %v", word, found, words[0], first)
			}
		}
	}
	if len(all) != len(lines) {
		t.Errorf("there are %d terms, and %d that are asked for", len(all), len(lines))
	}
	for _, one := range all {
		if !strings.HasSuffix(one.Sentence, ".") || strings.Contains(one.Sentence, ". ") {
			t.Errorf("%s is not told in one sentence: %s", one.Name, one.Sentence)
		}
		if !strings.HasSuffix(one.Scene.Says, ".") || len(one.Scene.Lines) < 4 {
			t.Errorf("%s has no picture with what to look at: %+v", one.Name, one.Scene)
		}
		if len(one.See) == 0 {
			t.Errorf("%s says nothing of where to read on", one.Name)
		}
	}
	for _, one := range testtier.Sample(all, 3) {
		for _, topic := range one.See {
			if _, ok := l.Find(topic); !ok {
				t.Errorf("%s refers to %s, on which there is nothing to say", one.Name, topic)
			}
		}
	}
}

// TestPicturesShowTheirFields: a field that a picture wants is in it, and every script
// that is there for a picture is drawn.
func TestPicturesShowTheirFields(t *testing.T) {
	testtier.Long(t)
	drawn := map[string]bool{}
	l, _ := glossary(t)
	for _, e := range models() {
		for _, one := range e.Terms() {
			if one.Picture.Spec == "" {
				continue
			}
			drawn[one.Picture.Spec] = true
			scene, err := l.Draw(one.Picture)
			if err != nil {
				t.Fatal(err)
			}
			text := strings.Join(strings.Fields(strings.Join(scene.Lines, " ")), " ")
			for _, field := range one.Picture.Fields {
				label := wording.Stored("kafka").Field(field)
				if field == "broker epoch of" {
					label = "registered broker epoch for"
				}
				if !strings.Contains(text, label+" ") {
					t.Errorf("the picture of %s has no %s:\n%s", one.Names[0], field, strings.Join(scene.Lines, "\n"))
				}
			}
		}
	}
	for _, name := range shippedSpecs.Names() {
		if strings.HasPrefix(name, "picture-of-") && !drawn[name] {
			t.Errorf("%s is the picture of no term", name)
		}
	}
	if _, err := l.Draw(model.Picture{Spec: "kip-101-data-loss"}); err == nil {
		t.Error("a search is drawn as a script")
	}
}

// termsWithoutPictures returns the models' terms that the glossary lists in a table.
func termsWithoutPictures() (all []model.Term) {
	for _, e := range models() {
		for _, one := range e.Terms() {
			if one.Sentence != "" && one.Picture.Spec == "" {
				all = append(all, one)
			}
		}
	}
	return all
}

// closingCommand matches the command with which a definition can end.
var closingCommand = regexp.MustCompile(`run: (mc .*)$`)

// termTable returns a section of the glossary with one row for each term.
func termTable(title string, list []model.Term) string {
	var table strings.Builder
	fmt.Fprintf(&table, "## %s\n\n| Term | Meaning |\n| --- | --- |\n", title)
	for _, one := range list {
		meaning := markProseCode(strings.TrimSpace(one.Sentence + " " + one.Doc))
		fmt.Fprintf(&table, "| %s | %s |\n", one.Names[0], closingCommand.ReplaceAllString(meaning, "run `$1`."))
	}
	return table.String() + "\n"
}

// TestExplainKnowsTheGlossary checks that each name in the glossary's tables, and each word
// of the default output, leads to exactly one definition without a guess.
func TestExplainKnowsTheGlossary(t *testing.T) {
	testtier.Long(t)
	l := library(t)
	names := []string{"mode", "design", "guarantee", "released half", "crash", "lag timeout", "leader move", "spec",
		"control", "grid point", "cell", "known violation", "version", "prerequisite", "as expected"}
	for _, v := range []page.Verdict{page.Holds, page.HoldsInBounds, page.Proved, page.ProvedInBounds, page.NotProved, page.Fails,
		page.Reached, page.Unreachable, page.Vacuous, page.NotSeen, page.Incomplete, page.NotChecked, page.OK} {
		names = append(names, string(v))
	}
	var related []string
	for _, one := range slices.Concat(terms.Terms(), termsWithoutPictures()) {
		names, related = append(names, one.Names...), append(related, one.See...)
	}
	slices.Sort(names)
	for _, name := range slices.Compact(names) {
		if a, _ := l.Find(name); a.Match != explain.MatchName || len(a.Terms) != 1 {
			t.Errorf("%q has %d definitions, and the match is %q", name, len(a.Terms), a.Match)
		}
	}
	slices.Sort(related)
	for _, topic := range slices.Compact(related) {
		if a, _ := l.Find(topic); a.Match != explain.MatchName {
			t.Errorf("the related topic %q is not a name", topic)
		}
	}
}

// TestGlossaryPage keeps docs/kafka/glossary.md the same as what runs show.
func TestGlossaryPage(t *testing.T) {
	testtier.Long(t)
	l, all := glossary(t)
	var page strings.Builder
	intro, err := os.ReadFile("testdata/glossary-intro.md")
	if err != nil {
		t.Fatal(err)
	}
	page.WriteString("<!-- Generated by `go test ./cmd/mc/tests -run TestGlossaryPage -update`. Do not edit. -->\n\n# Glossary\n\n")
	page.WriteString(termTable("Model checking", terms.Concepts))
	page.WriteString(termTable("Verdicts", terms.Verdicts))
	page.WriteString(termTable("Designs and faults", termsWithoutPictures()))
	fmt.Fprintf(&page, "%s\n", intro)
	for _, one := range all {
		fmt.Fprintf(&page, "### %s\n\n%s\n\n```\n%s\n```\n\n%s", strings.Join(append([]string{one.Name}, one.Also...), ", "), one.Sentence,
			strings.Join(one.Scene.Lines, "\n"), one.Scene.Says)
		file, _ := shippedSpecs.Path(one.Scene.Spec)
		fmt.Fprintf(&page, " ([Diagram source](../../specs/%s))\n\n", file)
		if one.Doc != "" {
			fmt.Fprintf(&page, "**In mc's model:** %s\n\n", markProseCode(one.Doc))
		}
		related := relatedTopics(t, l, one.See)
		for _, kind := range topicKinds {
			if len(related[kind]) > 0 {
				fmt.Fprintf(&page, "* **Related %s:** %s\n", kind, codeList(related[kind]))
			}
		}
		page.WriteString("\n")
	}
	text := strings.TrimSuffix(page.String(), "\n")
	if *update {
		if err := os.WriteFile(glossaryFile, []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	was, err := os.ReadFile(glossaryFile)
	if err != nil || string(was) != text {
		t.Errorf("%s is not what runs show (%v); go test ./cmd/mc/tests -run TestGlossaryPage -update", glossaryFile, err)
	}
}
