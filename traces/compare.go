package traces

import (
	"fmt"
	"slices"

	"mc/internal/core"
	"mc/internal/wording"
	"mc/model"
)

// Kinds of Pair.
const (
	Same     = "same"        // both are in states that look the same
	Differs  = "differs"     // both took the step, and are in different states
	NotTaken = "not enabled" // the other rules do not allow the step there
)

// Comparison is one schedule under two sets of rules, side by side: the trace
// as it was found, and what the other model does when it is asked to take the
// same steps in the same order.
type Comparison struct {
	Names   [2]string `json:"names"` // of the two sets of rules: "hw-truncation", "kip-101"
	File    *File     `json:"-"`
	Pairs   []Pair    `json:"pairs"`   // the start, then one per step of the trace
	Parting int       `json:"parting"` // index of the first pair that is not the same; -1 if there is none
	Broken  [2]bool   `json:"broken"`  // whether the property fails: at the end, or earlier in the second run
	Witness [2]string `json:"witness"` // what it says there

	// Evidence states the result of a search of the second model, if the caller ran one.
	// Confirmed means that it covered the trace's depth and found no violation.
	Evidence  string `json:"evidence,omitempty"`
	Confirmed bool   `json:"confirmed,omitempty"`

	// Caveat is a clause that says why a replay without a violation proves nothing, apart from skipped steps.
	Caveat string `json:"caveat,omitempty"`

	Recovery *Recovery `json:"recovery,omitempty"`

	// Others lists further violations in the second run; see [Comparison.CheckProperties].
	Others []Violation `json:"others,omitempty"`

	// Remains means that the search of Evidence found another counterexample.
	// Search is a command that searches the second model, if the caller knows one.
	Remains bool   `json:"remains,omitempty"`
	Search  string `json:"-"`

	Constants map[string]string `json:"-"` // of the second model, if the caller has set them
	Added     int               `json:"-"` // the number of steps that [Comparison.PlayedOut] appended
	Assumed   string            `json:"-"` // a sentence on any setting that those steps required

	firstLast core.State // the last state of the first run
	builders  [2]builder

	last         core.State      // of the second run
	runs         [2]*replayedRun // the first is nil if only its recording is known
	premiseUnmet bool            // no state of the second run satisfies the premise of the property
}

// Pair is one step of the schedule under both sets of rules.
type Pair struct {
	Step    int      `json:"step"`
	Kind    string   `json:"kind"`
	Other   *Event   `json:"other,omitempty"` // what the other model did; nil if it could not, and at the start
	Extra   []Event  `json:"extra,omitempty"` // what it had to do before that the trace's rules do not know
	Frame   Frame    `json:"frame"`           // where the other model is now
	Changes []Change `json:"changes,omitempty"`
	Enabled []string `json:"enabled,omitempty"` // what it could do instead

	// In a TLA+ comparison, Reason says why the step is not enabled. Outcomes is the number of
	// states among which the replay chose, or 0 if it had no choice.
	Reason   string `json:"reason,omitempty"`
	Outcomes int    `json:"outcomes,omitempty"`
}

// Compare takes f's schedule, a trace of a, under b as well. A step that b
// does not allow is left out there, and the schedule goes on with the next.
// Where b needs steps in between that a does not have (to ask the leader for
// the end of an epoch, say), it takes them. If skipped steps hide the violation,
// b may also take fault-free steps that a did not enable at that point of the trace.
// f must be what a does; if it is not, the error is that of Replay.
func Compare[S comparable](a *model.Model[S], f *File, b *model.Model[S], names [2]string) (*Comparison, error) {
	return CompareSystem(core.Of(a), f, core.Of(b), names)
}

// CompareSystem is Compare for an untyped model. It is for mc's own packages.
// For a TLA+ trace it ignores a, and b takes the same actions with the same arguments.
func CompareSystem(a *core.System, f *File, b *core.System, names [2]string) (*Comparison, error) {
	if f.Source != nil && b.Source != nil {
		other := newExecutor(b)
		return execute(other, func() (*Comparison, error) { return compareModules(f, other, names) })
	}
	own, err := ReplaySystem(a, f)
	if err != nil {
		return nil, err
	}
	original, other := newExecutor(a), newExecutor(b)
	var enabled []map[string][]model.Args
	err = original.run(func() error {
		f, enabled = refreshed(original, f, &own.Path), enabledAlong(original, &own.Path)
		return nil
	})
	if err != nil {
		return nil, err
	}
	c, err := execute(other, func() (*Comparison, error) {
		aids := aidsOf(other, enabled)
		c, err := compare(own, f, other, func(_ int, x model.Action) bool { return aids[x.Rule] }, names)
		if err != nil || !c.Broken[0] || !c.Inconclusive() || f.Loop != nil {
			return c, err
		}
		retry, err := compare(own, f, other, func(step int, x model.Action) bool {
			rule := &other.Rules[x.Rule]
			return aids[x.Rule] || !rule.Fault && !slices.Contains(enabled[step-1][rule.Name], x.Args)
		}, names)
		if err != nil || retry.Broken[1] {
			return retry, err
		}
		return c, nil
	})
	if err == nil {
		c.runs[0] = runOf(original, &own.Path, nil)
	}
	return c, err
}

// Inconclusive reports whether the second model ended without a violation after it skipped
// steps or with a Caveat, and no search has confirmed the result. Such a replay does not show
// that the second model prevents the violation.
func (c *Comparison) Inconclusive() bool {
	return !c.Broken[1] && !c.Confirmed && (c.Caveat != "" || slices.ContainsFunc(c.Pairs, func(p Pair) bool { return p.Kind == NotTaken }))
}

// insertable reports whether the second model may take an action before a step of the trace.
type insertable func(step int, action model.Action) bool

// compare takes the steps of f under b. The replay of f under its own model is own.
func compare(own *Replayed[core.State], f *File, b *executor, aids insertable, names [2]string) (*Comparison, error) {
	starts := b.initialStates()
	if len(starts) == 0 {
		return nil, fmt.Errorf("traces: %s has no initial state", b.Name)
	}
	c := &companion{b: b, f: f, aids: aids, out: &Comparison{Names: names, File: f, Parting: -1}}
	c.property, _ = b.Property(f.Property.Name)
	if err := c.begin(nearest(b, starts, f)); err != nil {
		return nil, err
	}
	for i := range f.Steps {
		if err := c.step(i + 1); err != nil {
			return nil, err
		}
	}
	c.out.firstLast = own.Path.Last()
	c.out.last, c.out.runs[1] = c.path.Last(), runOf(b, &c.path, c.after)
	c.out.Broken[0], c.out.Witness[0] = own.Broken, own.Witness
	c.out.Broken[1], c.out.Witness[1] = c.judge()
	if own.Broken && !c.out.Broken[1] && f.Verdict == model.Violated {
		c.qualify()
	}
	for i, w := range c.out.Witness {
		c.out.Witness[i] = f.Labelled(w)
	}
	return c.out, nil
}

// companion runs a schedule of one model on another.
type companion struct {
	b        *executor
	f        *File
	property *core.Property
	aids     insertable
	path     core.Path
	after    []int // by state of the trace: how many steps b has taken there
	out      *Comparison
	apart    []Change // fields in which the two differ from the start
}

// nearest is the initial state of b that looks most like f's.
func nearest(b *executor, starts []core.State, f *File) core.State {
	best, least := starts[0], -1
	for _, s := range starts {
		if n := len(DiffShared(f.Start.View, f.describe(b.Describe(s.Ptr())))); least < 0 || n < least {
			best, least = s, n
		}
	}
	return best
}

// aidsOf finds the rules of b that a does not have, or never enables along
// the path: the steps of b's own protocol. Kills and the like, which a could
// have taken as well, are not among them.
func aidsOf(b *executor, enabled []map[string][]model.Args) []bool {
	aids := make([]bool, len(b.Rules))
	for i := range b.Rules {
		aids[i] = !slices.ContainsFunc(enabled, func(at map[string][]model.Args) bool { return at[b.Rules[i].Name] != nil })
	}
	return aids
}

// enabledAlong returns the arguments of the enabled actions, by rule, for each state of a path.
func enabledAlong(a *executor, path *core.Path) (enabled []map[string][]model.Args) {
	look := func(s core.State) {
		at := map[string][]model.Args{}
		a.visitSuccessors(s.Ptr(), func(step *core.Step) {
			name := a.Rules[step.Action.Rule].Name
			at[name] = append(at[name], step.Action.Args)
		})
		enabled = append(enabled, at)
	}
	look(path.Start)
	for _, step := range path.Steps {
		look(step.After)
	}
	return enabled
}

func (c *companion) begin(start core.State) error {
	c.path.Start = start
	fr, err := frame(c.b, c.property, start.Ptr())
	if err != nil {
		return err
	}
	c.f.labelView(&fr.View)
	c.add(Pair{Frame: fr, Kind: Differs})
	return nil
}

// add closes a pair: is it the same as the trace's?
func (c *companion) add(p Pair) {
	p.Step = len(c.out.Pairs)
	p.Changes = c.differences(&p)
	if p.Kind == Differs && len(p.Changes) == 0 {
		p.Kind = Same
	}
	if p.Kind != Same && c.out.Parting < 0 {
		c.out.Parting = p.Step
	}
	c.out.Pairs = append(c.out.Pairs, p)
	c.after = append(c.after, len(c.path.Steps))
}

// judge reports whether b's run breaks the property, and why or why not. A claim
// about what goes on for ever is asked of the run that does in b what the trace's
// does for ever: goes back to where it went back, or stays.
func (c *companion) judge() (broken bool, why string) {
	if c.property == nil || !c.property.Kind.Temporal() || c.f.Loop == nil {
		broken, why, _ := explained(c.b, c.property, &c.path)
		return broken, why.Text
	}
	lasso := &core.Lasso{Path: c.path, Loop: c.after[c.f.Loop.To]}
	if _, err := closing(c.b, lasso); err != nil {
		c.out.Caveat = "the cycle does not close: no step returns to the state " + model.AfterStep(c.f.Loop.To)
		return false, c.out.Caveat
	}
	c.out.runs[1].cycle = lasso
	got, err := assess(c.b, c.property, c.f.Loop, lasso)
	if err != nil {
		c.out.Caveat = "it could not evaluate the property on the cycle"
		return false, err.Error()
	}
	return got.Broken, got.Why
}

// qualify examines a second run that does not end in the violation of a counterexample.
// The run may violate the property earlier, or the property may not apply to it.
func (c *companion) qualify() {
	if c.property == nil {
		c.out.Caveat = "that model has no property " + c.f.Property.Name
		return
	}
	if c.property.Kind.Temporal() {
		return
	}
	for n := range c.path.Steps {
		if broken, why := decided(c.b, c.property, &core.Path{Start: c.path.Start, Steps: c.path.Steps[:n]}); broken {
			step, _ := slices.BinarySearch(c.after, n)
			c.out.Broken[1], c.out.Witness[1] = true, whichState(step)+", "+why.Text
			return
		}
	}
	c.out.premiseUnmet = !slices.ContainsFunc(c.out.runs[1].visits, func(v visit) bool { return c.b.guard.Premise(c.property, v.step.After.Ptr()) })
	if last := c.path.Last(); c.property.Waived != nil {
		if why := c.property.Waived(last.Ptr()); why != "" {
			c.out.Caveat = "the property is waived " + why
		}
	}
}

// differences are those between the two states, but for fields in which the
// two differ already as they start, with the same logs: what such a field
// means is not the same for both, as for an epoch cache that one of them fills
// at every change of leader and the other at the first record.
func (c *companion) differences(p *Pair) []Change {
	all := DiffShared(c.f.Frame(p.Step).View, p.Frame.View)
	if p.Step == 0 && !slices.ContainsFunc(all, Change.OfReplica) {
		c.apart = all
	}
	return slices.DeleteFunc(slices.Clone(all), func(x Change) bool {
		return slices.ContainsFunc(c.apart, func(y Change) bool { return x.Field == y.Field })
	})
}

// step takes step i of the schedule, if it can.
func (c *companion) step(i int) error {
	e := &c.f.Steps[i-1]
	before := c.path.Last()
	moves := c.reach(before.Ptr(), e, i)
	if len(moves) == 0 {
		fr, err := frame(c.b, c.property, before.Ptr())
		c.f.labelView(&fr.View)
		d := notEnabled(c.b, before.Ptr(), e, i)
		c.add(Pair{Kind: NotTaken, Frame: fr, Enabled: d.Enabled})
		return err
	}
	p := Pair{Kind: Differs}
	for n, move := range moves {
		told, err := c.tell(before.Ptr(), &move)
		if err != nil {
			return err
		}
		if n == len(moves)-1 {
			p.Other, p.Frame = &told, told.Frame
		} else {
			p.Extra = append(p.Extra, told)
		}
		before = move.After
	}
	c.path.Steps = append(c.path.Steps, moves...)
	c.add(p)
	return nil
}

func (c *companion) tell(before core.Ptr, move *core.Transition) (Event, error) {
	e, err := event(c.b, c.property, before, move, nil)
	e.Changes = Diff(c.b.Describe(before), e.View)
	c.f.labelEvent(&e)
	return e, err
}

// detour bounds the steps that the other model may take of its own before one
// step of the schedule.
const detour = 4

// reach finds the fewest steps of b from s of which the last is e, step i, and the
// others are aids.
func (c *companion) reach(s core.Ptr, e *Event, i int) []core.Transition {
	seen := core.NewSet(c.b.Size())
	seen.Add(s, -1, model.Action{})
	for n, depth := 0, 0; depth <= detour; depth++ {
		for end := seen.Len(); n < end; n++ {
			if moves := movesOf(c.b, seen.At(n), e); len(moves) > 0 {
				return append(seen.Path(n).Steps, c.best(moves, e))
			}
			c.b.visitSuccessors(seen.At(n), func(step *core.Step) {
				if depth < detour && c.aids(i, step.Action) {
					seen.Add(step.State, n, step.Action)
				}
			})
		}
	}
	return nil
}

// best is, among steps of the same name, the one that looks most like the
// trace's.
func (c *companion) best(moves []core.Transition, e *Event) core.Transition {
	return slices.MinFunc(moves, func(x, y core.Transition) int {
		return len(DiffShared(e.View, c.f.describe(c.b.Describe(x.After.Ptr())))) - len(DiffShared(e.View,
			c.f.describe(c.b.Describe(y.After.Ptr()))))
	})
}

// Label returns Names[side] for display, with constants under their aliases.
func (c *Comparison) Label(side int) string { return wording.Rules(c.File.Model, c.Names[side]) }
