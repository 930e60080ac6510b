package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"html"
	"math/rand/v2"
	"os"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"mc/internal/test/testtier"
	"mc/traces/explanation"
)

// viewFacts are the parts of a JSON result on which every view must agree.
type viewFacts struct {
	Properties []struct {
		Name, Status string
		Cause        *explanation.CauseJSON
		Fix          *explanation.FixJSON
		Disallowed   *explanation.DisallowedJSON
		Trace        json.RawMessage
	}
	States struct{ Distinct uint64 }
	Grid   []struct {
		States   uint64
		Reported bool
	}
	Cause  *explanation.CauseJSON
	Fix    *explanation.FixJSON
	Error  string
	Cached bool

	Disallowed *explanation.DisallowedJSON
}

func (f viewFacts) totalStates() uint64 {
	states := f.States.Distinct
	for _, point := range f.Grid {
		if !point.Reported {
			states += point.States
		}
	}
	return states
}

// viewRuns returns seeded commands for each origin of a run. TestViewsOfARunByHandAgree covers a run made by hand.
func viewRuns() []string {
	runs := []string{
		"check --mode epoch --replicas 2 --records 1",                 // a pass
		"check --mode epoch --records 1 --crashes 2 --max-states 300", // a stopped search
		"check lesson-kip-101 --check committed-on-leader",            // a script with a violation
		"check not-enough-replicas",                                   // a script that passes
		"check tla-kip-101-data-loss --set MaxRecords=1",              // TLA+ with a diagram
		"check Loop.tla --no-deadlock",                                // a cycle in TLA+
		"check grid.yaml",                                             // a grid
		"check kafka-15510-progress-broken",                           // a cycle in the Go model
	}
	runs = append(runs, "simulate --mode legacy --walk 2738", "simulate kip-101-data-loss --walk 204")
	for _, edit := range viewEdits {
		runs = append(runs, "check "+edit+"/KafkaReplication.tla "+twoBrokers)
	}
	runs = append(runs, "simulate OptimisticLeo/KafkaReplication.tla --walks 20000 --seed 1 "+twoBrokers)
	random := rand.New(rand.NewPCG(1, 2))
	for range testtier.Pick(3, 30) {
		faults := []string{"legacy --set process_crashes=0", "legacy --set process_crashes=1", "epoch --set power_failures=1"}[random.IntN(3)]
		flags := fmt.Sprintf("--mode %s --set records=1 --set replicas=%d", faults, 2+random.IntN(2))
		runs = append(runs, "check "+flags, fmt.Sprintf("simulate %s --walks 20000 --seed %d", flags, random.IntN(1000)))
	}
	return runs
}

// viewEdits name edits of the Kafka module for which the original forbids one step, forbids several, and cannot be tested.
var viewEdits = []string{"HwUsesIsr", "HarmlessShortcut", "RenamedVariable"}

var viewFiles = map[string]string{
	"Loop.tla":  "---- MODULE Loop ----\nEXTENDS Naturals\nCONSTANT N\nVARIABLE x\nNext == x' = (x + 1) % N\nSpec == x = 0 /\\ [][Next]_x /\\ WF_x(Next)\nEnds == <>(x = 9)\nSmall == x < 99\n====\n",
	"Loop.cfg":  "SPECIFICATION Spec CONSTANT N = 3 PROPERTY Ends",
	"grid.yaml": "name: grid\nmodel: Loop.tla\ncheck: [Small]\ngrid: [{N: [5, 70]}]\n",
}

func TestViewsAgree(t *testing.T) {
	testtier.Long(t)
	t.Setenv("MC_CACHE", "off")
	for _, command := range viewRuns() {
		t.Run(command, func(t *testing.T) {
			writeViewFiles(t, nil)
			if dir, _, isCopy := strings.Cut(strings.Fields(command)[1], "/"); isCopy {
				writeEditedCopy(t, dir)
			}
			command += " -q --workers 1"
			facts := factsOf(t, command+" --json -o t.json")
			for _, flags := range []string{"", " -v"} {
				facts.checkText(t, command+flags, viewOutput(t, command+flags))
			}
			if strings.HasPrefix(command, "check") {
				facts.checkText(t, command+" --full", viewOutput(t, command+" --full"))
				facts.checkReports(t, command)
			}
			if strings.HasPrefix(command, "check") && facts.Disallowed != nil {
				facts.checkCached(t, command)
			}
			if _, err := os.Stat("t.json"); err == nil {
				facts.checkTrace(t, "t.json")
			}
		})
	}
}

// A saved trace of a suite has the explanation of the check that recorded it.
func TestViewsOfASavedTraceAgree(t *testing.T) {
	testtier.Long(t)
	t.Chdir(t.TempDir())
	recorded := factsOf(t, "check -q --mode legacy --records 1 --check committed-on-leader --json -o s/testdata/mc/")
	if err := os.WriteFile("s/ok.yaml", []byte("name: ok\nmodel: die-hard\ncheck: []\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	const command = "check -q s --no-cache"
	recorded.checkExplanation(t, command, viewOutput(t, command))
	factsOf(t, command+" --json").checkReports(t, command)
}

func viewOutput(t *testing.T, command string) string {
	t.Helper()
	var out, errs bytes.Buffer
	if mc(strings.Fields(command), &out, &errs); out.Len() == 0 {
		t.Fatalf("mc %s prints no result: %s", command, &errs)
	}
	return out.String()
}

// factsOf returns the facts in the first JSON result of a command. A simulation has them only for each property.
func factsOf(t *testing.T, command string) (facts viewFacts) {
	t.Helper()
	if err := json.NewDecoder(strings.NewReader(viewOutput(t, command))).Decode(&facts); err != nil {
		t.Fatalf("mc %s: %v", command, err)
	}
	if facts.Error != "" {
		t.Fatalf("mc %s: %s", command, facts.Error)
	}
	isSimulation := strings.HasPrefix(command, "simulate")
	for _, p := range facts.Properties {
		if isSimulation && p.Trace != nil {
			facts.Cause, facts.Fix, facts.Disallowed = p.Cause, p.Fix, p.Disallowed
			break
		}
	}
	return facts
}

func oneLine(text string) string { return strings.Join(strings.Fields(text), " ") }

var (
	stepNumber = regexp.MustCompile(`^ {0,4}(\d+)  `)
	statusWord = regexp.MustCompile(`(?m)^  (holds within bounds|holds|FAILS|not seen|incomplete|vacuous) `)
)

// markedSteps returns the distinct steps that have a mark in a text layout.
func markedSteps(text, mark string) (steps []string) {
	number := ""
	for line := range strings.Lines(text) {
		if match := stepNumber.FindStringSubmatch(line); match != nil {
			number = match[1]
		}
		if strings.Contains(line, "<- "+mark) && !slices.Contains(steps, number) {
			steps = append(steps, number)
		}
	}
	return steps
}

// checkSentences requires the cause and the fix in a view.
func (f viewFacts) checkSentences(t *testing.T, view, text string) {
	t.Helper()
	if f.Cause != nil && !strings.Contains(oneLine(text), f.Cause.Text) {
		t.Errorf("%s lacks the cause %q:\n%s", view, f.Cause.Text, text)
	}
	if f.Fix != nil && !strings.Contains(oneLine(text), f.Fix.Text) {
		t.Errorf("%s lacks the fix %q:\n%s", view, f.Fix.Text, text)
	}
	if f.Disallowed == nil {
		return
	}
	for _, sentence := range strings.SplitAfter(f.Disallowed.Text, ". ") { // A view may put markup between paragraphs.
		if !strings.Contains(strings.ReplaceAll(oneLine(text), `\`, ""), strings.ReplaceAll(oneLine(sentence), `\`, "")) {
			t.Errorf("%s lacks the sentence %q:\n%s", view, sentence, text)
		}
	}
}

// checkExplanation also requires the mark of the cause, and no other.
func (f viewFacts) checkExplanation(t *testing.T, view, text string) {
	t.Helper()
	f.checkSentences(t, view, text)
	var want []string
	if f.Cause != nil && f.Cause.Step > 0 {
		want = []string{fmt.Sprint(f.Cause.Step)}
	}
	if got := markedSteps(text, explanation.MarkCause); !slices.Equal(got, want) {
		t.Errorf("%s marks the steps %v, want %v:\n%s", view, got, want, text)
	}
	want = nil
	if f.Disallowed != nil && f.Cause == nil {
		want = strings.Fields(strings.Trim(fmt.Sprint(f.Disallowed.Steps), "[]"))
	}
	if got := markedSteps(text, "not in the original"); !slices.Equal(got, want) {
		t.Errorf("%s marks the steps %v as not in the original, want %v:\n%s", view, got, want, text)
	}
}

// checkCached requires the same explanation of a result that comes from the cache.
func (f viewFacts) checkCached(t *testing.T, command string) {
	t.Helper()
	command += " --cache cache"
	viewOutput(t, command)
	if cached := factsOf(t, command+" --json"); !cached.Cached || !reflect.DeepEqual(cached.Disallowed, f.Disallowed) {
		t.Errorf("the second result has %+v and cached=%t, want %+v", cached.Disallowed, cached.Cached, f.Disallowed)
	}
	f.checkText(t, command, viewOutput(t, command))
	f.checkExplanation(t, command+" --variables", viewOutput(t, command+" --variables"))
	f.checkReports(t, command)
}

// checkText also requires that each row of the terminal has the status of a property.
func (f viewFacts) checkText(t *testing.T, view, text string) {
	t.Helper()
	f.checkExplanation(t, view, text)
	rows := statusWord.FindAllStringSubmatch(text, -1)
	for _, row := range rows {
		found := false
		for _, p := range f.Properties {
			found = found || p.Status == row[1]
		}
		if !found {
			t.Errorf("%s has the status %q, which the JSON result lacks:\n%s", view, row[1], text)
		}
	}
	if len(rows) == 0 {
		t.Errorf("%s has no status:\n%s", view, text)
	}
}

func (f viewFacts) checkReports(t *testing.T, command string) {
	t.Helper()
	out := viewOutput(t, command+" --report github --report markdown=r.md --report junit=r.xml --report sarif=r.sarif")
	read := func(name string) string {
		text, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		return string(text)
	}
	summary, junit := strings.ReplaceAll(read("r.md"), `\`, ""), html.UnescapeString(read("r.xml"))
	for _, p := range f.Properties {
		if !strings.Contains(summary, " | "+p.Name+" | "+p.Status) {
			t.Errorf("the summary lacks the status %q of %s:\n%s", p.Status, p.Name, summary)
		}
		result := regexp.MustCompile(`<testcase name="` + regexp.QuoteMeta(p.Name) + `"[^>]*>\s*<[a-z-]+(>| message=")` + p.Status)
		if p.Name != "" && !result.MatchString(junit) {
			t.Errorf("JUnit lacks the status %q of %s:\n%s", p.Status, p.Name, junit)
		}
	}
	if states := f.totalStates(); states > 0 && !strings.Contains(summary, fmt.Sprintf(" | %d | ", states)) {
		t.Errorf("the summary lacks the total of %d states:\n%s", states, summary)
	}
	_, annotations, fails := strings.Cut(out, "\n::error ")
	if !fails {
		return
	}
	annotation, _, _ := strings.Cut(annotations, "\n")
	if len(annotation) > 4096+200 { // The place and the title precede the message.
		t.Errorf("the annotation has %d bytes", len(annotation))
	}
	unfolded, _, _ := strings.Cut(summary, "<details>")
	firstFailure, _, _ := strings.Cut(junit, "</failure>")
	f.checkExplanation(t, "the summary", unfolded)
	f.checkExplanation(t, "JUnit", firstFailure)
	f.checkExplanation(t, "the annotation", strings.NewReplacer("%0A", "\n", "%25", "%").Replace(annotation))
	var log struct {
		Runs []struct {
			Results []struct{ Message struct{ Text string } }
		}
	}
	if err := json.Unmarshal([]byte(read("r.sarif")), &log); err != nil {
		t.Fatal(err)
	}
	f.checkSentences(t, "SARIF", strings.NewReplacer("{{", "{", "}}", "}").Replace(log.Runs[0].Results[0].Message.Text))
}

func (f viewFacts) checkTrace(t *testing.T, file string) {
	t.Helper()
	for _, command := range []string{"show", "show --format markdown", "replay", "replay -v"} {
		f.checkExplanation(t, command, viewOutput(t, command+" "+file))
	}
	f.checkSentences(t, "the HTML report", html.UnescapeString(viewOutput(t, "show --alone --format html "+file)))
	f.checkExplorer(t, file)
	replayed := factsOf(t, "replay --json "+file)
	if got, want := fmt.Sprint(replayed.Cause, replayed.Fix, replayed.Disallowed), fmt.Sprint(f.Cause, f.Fix, f.Disallowed); got != want {
		t.Errorf("the JSON of the replay has %s, want %s", got, want)
	}
	if f.Disallowed != nil && f.Cause == nil {
		for _, format := range []string{"svg", "dot", "html --alone"} {
			if picture := viewOutput(t, "show "+file+" --format "+format); strings.Count(picture, "not in the original") != len(f.Disallowed.Steps) {
				t.Errorf("the format %s does not mark the steps %v", format, f.Disallowed.Steps)
			}
		}
	}
	if f.Cause == nil || f.Cause.Step == 0 {
		return
	}
	if svg := viewOutput(t, "show --format svg "+file); !regexp.MustCompile(fmt.Sprintf(`%d: cause<`, f.Cause.Step)).MatchString(svg) {
		t.Errorf("the SVG does not mark step %d", f.Cause.Step)
	}
	if dot := viewOutput(t, "show --format dot "+file); strings.Count(dot, "(cause)") != 1 {
		t.Errorf("the graph does not mark one step:\n%s", dot)
	}
}
