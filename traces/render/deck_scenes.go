package render

// This file describes the steps of a trace or a comparison as scenes.

import (
	"cmp"
	"slices"
	"strings"

	"mc/internal/base/english"
	"mc/model/view"
	"mc/model/view/stateview"
	"mc/traces"
	"mc/traces/explanation"
	"mc/traces/explanation/cause"
	"mc/traces/explanation/contrast"
	"mc/traces/explanation/storyboard"
)

// sequence has the states of one run, or of both runs of a comparison.
type sequence struct {
	trace      *explanation.Trace      // of the first run
	comparison *explanation.Comparison // nil for a single run
	runs       *traces.Comparison      // the compared runs, which may continue after the trace
	cause      cause.Cause             // of the violation that the deck judges

	painter  stateview.Painter
	headings []string               // by run
	pictures [][]*stateview.Picture // by run and step
}

func newSequence(f *traces.File, heading string) *sequence {
	q := &sequence{trace: explanation.OfTrace(f), headings: []string{heading}}
	q.cause = q.trace.Cause
	q.painter = stateview.Painter{Show: relevantFields(q.trace, nil), Brief: true}
	q.add(storyboard.Of(f, q.painter))
	return q
}

// newComparedSequence returns the sequence of runs, which begin with those that x explains.
func newComparedSequence(x *explanation.Comparison, runs *traces.Comparison) *sequence {
	q := &sequence{trace: x.Trace, comparison: x, runs: runs, headings: []string{runs.Label(0), runs.Label(1)}}
	if judgesViolation := x.Divergence == nil && x.Runs.Broken[0]; judgesViolation {
		q.cause = x.Trace.Cause
	}
	q.painter = stateview.Painter{Show: relevantFields(x.Trace, x.Runs), Brief: true}
	q.add(storyboard.Of(runs.File, q.painter))
	q.add(storyboard.OfOther(runs, q.painter))
	return q
}

// add adds the pictures of a run. If the model has only a few variables and no participants, each variable gets its own row.
func (q *sequence) add(pictures []*stateview.Picture) {
	q.pictures = append(q.pictures, pictures)
	if slices.ContainsFunc(pictures, func(p *stateview.Picture) bool { return !hasFewVariables(p) }) {
		return
	}
	for _, picture := range pictures {
		var rows []stateview.Node
		for _, fact := range picture.Nodes[0].Facts {
			name := fact.Name
			fact.Name = ""
			rows = append(rows, stateview.Node{Name: name, Facts: []stateview.Fact{fact}})
		}
		picture.Nodes = rows
	}
}

func hasFewVariables(picture *stateview.Picture) bool {
	const maxRows = 12
	if len(picture.Nodes) != 1 || len(picture.Messages) > 0 {
		return false
	}
	node := picture.Nodes[0]
	hasOnlyFacts := node.Log == nil && node.Role == "" && !node.Off
	return hasOnlyFacts && len(node.Facts) > 0 && len(node.Facts) <= maxRows
}

// relevantFields returns the fields that the property, the cause or the fix mentions, and those in which the runs first differ.
// The comparison may be nil.
func relevantFields(t *explanation.Trace, c *traces.Comparison) map[string]string {
	f := t.File
	text := f.Property.Doc + " " + f.Property.Witness + " " + strings.Join(t.Conclusion(), " ")
	fields := storyboard.Fields(f, c)
	for name := range fields {
		subject, _, _ := strings.Cut(name, " of ")
		isField := func(x traces.Change) bool { return x.Field == name }
		differsFirst := c != nil && c.Parting >= 0 && slices.ContainsFunc(c.Pairs[c.Parting].Changes, isField)
		if !differsFirst && !speaksOf(text, subject) {
			delete(fields, name)
		}
	}
	return fields
}

// end returns the last step of the trace itself.
func (q *sequence) end() int { return len(q.trace.File.Steps) }

// row returns the row of a single step.
func (q *sequence) row(step int) contrast.Row {
	if q.comparison != nil && 0 < step && step <= q.end() {
		return q.comparison.Table.Steps[step].Row
	}
	return contrast.Row{From: step, To: step}
}

// scene describes a row, with the state after its last step.
func (q *sequence) scene(row contrast.Row) *scene {
	s := q.stateScene(row.To)
	s.steps.From, s.isAside = row.From, row.Steps == contrast.FinalSteps
	switch {
	case s.isAside:
		q.describeEnd(s, row)
	case row.From < row.To:
		q.describeRange(s, row)
	default:
		q.describeStep(s, row)
	}
	for i, line := range s.title {
		s.title[i] = shortTitle(line)
		if s.title[i] != line && row.From < row.To { // Only a single step has a description of its own.
			s.caption = append(s.caption, view.Sentence(line))
		}
	}
	return s
}

// clauseSeparator divides the clauses of a title or an outcome.
const clauseSeparator = "; "

// shortTitle returns the first clause of a title, and as many further clauses as fit on the line.
func shortTitle(title string) string {
	const maxWidth = 1050
	for titleFont.width(title) > maxWidth && strings.Contains(title, clauseSeparator) {
		title = title[:strings.LastIndex(title, clauseSeparator)]
	}
	return title
}

// ownClauses returns the clauses of an outcome that another outcome lacks, or else the whole outcome.
// The clauses that name a record of the logs come first, so that a short title keeps them.
func ownClauses(outcome, other string, logs []*stateview.Log) string {
	var onRecords, rest []string
	for clause := range strings.SplitSeq(outcome, clauseSeparator) {
		isNamed := func(r stateview.Record) bool { return speaksOf(clause, view.Name(r.Text)) }
		switch {
		case slices.Contains(strings.Split(other, clauseSeparator), clause):
		case slices.ContainsFunc(logs, func(log *stateview.Log) bool { return slices.ContainsFunc(log.Records, isNamed) }):
			onRecords = append(onRecords, clause)
		default:
			rest = append(rest, clause)
		}
	}
	return cmp.Or(strings.Join(append(onRecords, rest...), clauseSeparator), outcome)
}

// stateScene returns a scene with the pictures and the verdicts of a state, but without text.
func (q *sequence) stateScene(step int) *scene {
	s := &scene{steps: stateview.Range{From: step, Until: step}}
	for run, pictures := range q.pictures {
		s.panels = append(s.panels, panel{heading: q.headings[run], picture: pictures[step], verdict: q.verdict(run, step)})
	}
	return s
}

// showChangesSince makes the pictures of a scene mark what has changed since an earlier step.
func (q *sequence) showChangesSince(s *scene, step int) {
	for run := range s.panels {
		s.panels[run].picture = since(q.pictures[run][step], s.panels[run].picture)
	}
}

// since returns a picture without messages, in which the nodes and the facts are marked if an earlier picture differs.
func since(earlier, picture *stateview.Picture) *stateview.Picture {
	out := *picture
	out.Messages, out.Nodes = nil, slices.Clone(picture.Nodes)
	for i := range out.Nodes {
		node := &out.Nodes[i]
		node.Changed, node.Facts = false, slices.Clone(node.Facts)
		values := map[string]string{}
		for _, fact := range nodeOf(earlier, node.Name).Facts {
			values[fact.Name] = fact.Value
		}
		for j := range node.Facts {
			fact := &node.Facts[j]
			fact.Was, fact.Changed = "", values[fact.Name] != fact.Value
			if fact.Changed {
				fact.Was = values[fact.Name]
			}
		}
	}
	return &out
}

// nodeOf returns the node with a name, or an empty node.
func nodeOf(picture *stateview.Picture, name string) stateview.Node {
	if i := slices.IndexFunc(picture.Nodes, func(n stateview.Node) bool { return n.Name == name }); i >= 0 {
		return picture.Nodes[i]
	}
	return stateview.Node{}
}

// contrasted returns a title with a line for the outcome in each run.
func (q *sequence) contrasted(outcomes [2]string) []string {
	return []string{"Under " + q.headings[0] + ", " + outcomes[0], "Under " + q.headings[1] + ", " + outcomes[1]}
}

// describeEnd describes the row that says where the lost record is in the final state.
func (q *sequence) describeEnd(s *scene, row contrast.Row) {
	q.showChangesSince(s, row.To)
	s.title = []string{"In the end, " + row.Outcomes[0] + " in both runs"}
	if row.Differs() {
		s.title = q.contrasted(row.Outcomes)
	}
	s.caption = []string{"These are the final logs."}
}

// describeRange describes several steps.
func (q *sequence) describeRange(s *scene, row contrast.Row) {
	q.showChangesSince(s, row.From-1)
	s.title = []string{row.Event}
	if row.IsCounted { // The slide already has the numbers of the steps.
		s.title = []string{q.trace.Summary(row.From, row.To)}
	}
	if row.Differs() {
		s.title = q.contrasted([2]string{s.title[0], row.Outcomes[1]})
		if row.Outcomes[1] == contrast.Skipped {
			s.title[1] = "Under " + q.headings[1] + ", these steps are not enabled"
		}
		return
	}
	if row.Outcomes[0] != "" {
		s.caption = []string{"In both runs, " + row.Outcomes[0] + "."}
	}
	if sentence := laggingFollowers(s.panels[0].picture); sentence == laggingFollowers(s.panels[len(s.panels)-1].picture) {
		s.caption = []string{strings.Join(append(s.caption, sentence), " ")}
	}
}

// describeStep describes a single step, or the initial state.
func (q *sequence) describeStep(s *scene, row contrast.Row) {
	step := row.To
	if step == 0 {
		s.title, s.caption, s.mark = []string{english.Capital(q.trace.Steps[0].Title)}, q.trace.Remarks, q.mark(0)
		return
	}
	titles, captions := [2]string{}, [2][]string{}
	for run := range s.panels {
		titles[run], captions[run] = q.account(run, step)
	}
	s.title, s.mark = titles[:1], q.mark(step)
	if q.comparison == nil || slices.Equal(captions[0], captions[1]) {
		s.title, s.caption = []string{q.withAssignments(titles[0], step)}, captions[0]
	} else {
		s.panels[0].caption, s.panels[1].caption = captions[0], captions[1]
	}
	switch {
	case row.Steps == contrast.LaterSteps:
		s.title = q.contrasted(row.Outcomes)[1:]
		s.panels[0].note, s.panels[1].note = "The trace has ended.", view.Sentence(titles[1])
	case step > q.end():
		s.title = q.contrasted(titles)
	case row.Differs():
		q.describeDifference(s, row, titles)
	}
}

// withAssignments adds the values that a TLA+ step assigns to its title, if they are short.
func (q *sequence) withAssignments(title string, step int) string {
	const maxLength = 60
	if step > q.end() {
		return title
	}
	formulas := strings.Join(assignments(&q.trace.File.Steps[step-1]), ", ")
	if formulas == "" || len(formulas) > maxLength {
		return title
	}
	return title + ": " + formulas
}

// describeDifference puts the outcomes of a step into the title, and the title of the step in each run below its picture.
func (q *sequence) describeDifference(s *scene, row contrast.Row, titles [2]string) {
	outcomes, effects := row.Outcomes, row.Outcomes[1]
	for _, extra := range q.runs.Pairs[row.To].Extra {
		effects = strings.TrimPrefix(effects, "first, "+extra.Title+clauseSeparator)
	}
	if effects != outcomes[0] { // The caption describes the extra steps.
		outcomes[1] = effects
	}
	for run := range s.panels {
		switch {
		case contrast.IsPlaceholder(outcomes[run]) || outcomes[run] == titles[run]:
			outcomes[run] = titles[run]
		case !view.HasLogs(q.trace.File.Start.View): // The outcome has only the values that differ.
			outcomes[run], s.panels[run].note = titles[run], outcomes[run]
		case run == 0 && q.trace.File.Source != nil: // As in the other run, the note is the name of the action.
			s.panels[run].note = view.Sentence(q.trace.File.Title(row.To))
		default:
			s.panels[run].note = view.Sentence(titles[run])
		}
	}
	logs := logsOf(picturesOf([]*scene{s}))
	s.title = q.contrasted([2]string{ownClauses(outcomes[0], outcomes[1], logs), ownClauses(outcomes[1], outcomes[0], logs)})
	if outcomes[0] == outcomes[1] {
		s.title = []string{outcomes[0] + " has different results"}
	}
}

// account returns the title and the caption of a step in one run.
func (q *sequence) account(run, step int) (title string, caption []string) {
	if run == 1 {
		return q.otherAccount(&q.runs.Pairs[step])
	}
	if step > q.end() {
		return q.runs.File.Title(step), eventCaption(&q.runs.File.Steps[step-1])
	}
	title, caption = q.trace.Steps[step].Title, eventCaption(&q.trace.File.Steps[step-1])
	if step == q.cause.Step && q.cause.Text != "" {
		caption = []string{"Cause: " + q.cause.Text}
	}
	return title, caption
}

func (q *sequence) otherAccount(pair *traces.Pair) (title string, caption []string) {
	for i := range pair.Extra {
		caption = append(caption, "First, "+view.Sentence(pair.Extra[i].Title))
	}
	if pair.Other == nil {
		return "this step is not enabled", append(caption, view.Sentence(pair.Reason))
	}
	return pair.Other.Title, append(caption, eventCaption(pair.Other)...)
}

// eventCaption returns the model's description of a step, or else the values that the step changes.
func eventCaption(e *traces.Event) []string {
	if e.Words != "" {
		return []string{e.Words}
	}
	if formulas := assignments(e); formulas != nil {
		return formulas
	}
	return []string{describeChanges(e.Changes)}
}

// assignments returns a formula for each value of a TLA+ variable that a step changes.
func assignments(e *traces.Event) (formulas []string) {
	for _, c := range e.Changes {
		if c.What == traces.ValueChanged {
			formulas = append(formulas, fieldLine(c))
		}
	}
	slices.Sort(formulas) // The runs of a comparison can order their variables differently.
	return formulas
}
