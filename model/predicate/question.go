package predicate

import (
	"fmt"
	"slices"
	"strconv"

	"mc/model"
	"mc/model/transition"
)

// Question is a predicate and what is asked of it. By default, the predicate must never be true.
type Question struct {
	Name string
	Goal bool // the question is whether the predicate can become true
	Text string

	// EventuallyAlways says that the predicate must become true and stay true in every fair run.
	EventuallyAlways bool `json:",omitempty"`
}

// Verb is the word for what is asked.
func (q Question) Verb() string {
	switch {
	case q.Goal:
		return "goal"
	case q.EventuallyAlways:
		return "eventually-always"
	}
	return "never"
}

func itoa(v int) string { return strconv.Itoa(v) }

// doc is what is asked, as the sentence of a property.
func (q Question) doc() string {
	if q.Goal {
		return fmt.Sprintf("This predicate can become true: %s.", q.Text)
	}
	return fmt.Sprintf("This predicate is never true: %s.", q.Text)
}

// property is a question as a property; seen is what a state has seen for it.
func property(q Question, p *Predicate, seen func(s transition.Ptr) uint64) transition.Property {
	out := transition.Property{Name: q.Name, Doc: q.doc(), Family: transition.UserFamily, Asked: q.Text, Kind: kindOfAsked(q, p.Steps), Needs: p.needs}
	switch {
	case p.Steps:
		out.Step = func(before transition.Ptr, _ model.Action, after transition.Ptr) error {
			if !p.By(State(before), State(after), seen(before)) {
				return nil
			}
			return p.witness(State(before), State(after), seen(before))
		}
		return out
	case q.Goal:
		out.Goal = func(s transition.Ptr) bool { return p.In(State(s), seen(s)) }
		out.Tell = func(s transition.Ptr) error { return p.witness(State(s), nil, seen(s)) }
	default:
		out.State = func(s transition.Ptr) error {
			if !p.In(State(s), seen(s)) {
				return nil
			}
			return p.witness(State(s), nil, seen(s))
		}
	}
	out.Parts = func(s transition.Ptr) []model.Part { return p.Parts(State(s), seen(s)) }
	return out
}

func kindOfAsked(q Question, steps bool) model.Kind {
	switch {
	case q.Goal && steps:
		return model.ReachableStep
	case q.Goal:
		return model.Reachable
	case steps:
		return model.Step
	}
	return model.Always
}

// Offer makes the vocabulary of a model that was built with these constants.
type Offer[S comparable] func(m *model.Model[S], v model.Values) (*Vocabulary, error)

// Template is a template whose models answer questions besides, as properties that
// come before their own.
func Template[S comparable](t model.Template[S], offer Offer[S], questions []Question) model.Template[S] {
	build := t.New
	t.New = func(v model.Values) (*model.Model[S], error) {
		m, err := build(v)
		if err != nil {
			return nil, err
		}
		words, err := offer(m, v)
		if err != nil {
			return nil, err
		}
		sys, err := AnswerSystem(transition.Of(m), words, questions)
		if err != nil {
			return nil, err
		}
		return transition.ModelOf[S](sys), nil
	}
	return t
}

// AnswerSystem returns a copy of sys with a property for each question, as Template
// does for a typed model.
func AnswerSystem(sys *transition.System, words *Vocabulary, questions []Question) (*transition.System, error) {
	all := &memory{room: words.Memory}
	var asked []transition.Property
	for _, q := range questions {
		p, wrong := Compile(words, q.Text)
		if wrong == nil && q.EventuallyAlways {
			wrong = p.splitClaim(words)
		}
		if wrong != nil {
			return nil, fmt.Errorf("%s: column %d of %q: %w", q.Name, wrong.Column(q.Text), q.Text, wrong)
		}
		first := all.bits()
		all.all = append(all.all, remembered{p, q.Name, first})
		if q.EventuallyAlways {
			reading := p.reading
			reading.Asymmetric = p.isAsymmetric(words)
			asked = append(asked, persistence(q, p, words, sys.Fairness))
			transition.DeclareReadSet(&asked[len(asked)-1], reading)
			continue
		}
		asked = append(asked, property(q, p, func(s transition.Ptr) uint64 { return all.seenBy(s, first) }))
		transition.DeclareReadSet(&asked[len(asked)-1], p.reading)
		if a := sys.Abstraction(); a != nil && a.Observes(p.reading) {
			transition.MarkReducible(&asked[len(asked)-1])
		}
	}
	switch n := all.bits(); {
	case n > mostBits:
		return nil, fmt.Errorf("the predicates need %d bits of history, and the limit is %d; check fewer at a time", n, mostBits)
	case n > 0 && sys.Key != nil:
		return nil, fmt.Errorf("%s does not support once, because its deduplication key omits the history", sys.Name)
	case n > 0 && sys.HasNext():
		return nil, fmt.Errorf("%s does not support once; add a history variable to the model", sys.Name)
	case n > 0:
		sys = sys.Edit(all.remembering)
	}
	return sys.Edit(func(sys *transition.System) {
		prepend(sys, asked)
		for i, p := range all.all {
			if !questions[i].EventuallyAlways { // Its reading alone selects the reductions of its search.
				p.restrictReductions(sys, words)
			}
		}
	}), nil
}

// isAsymmetric reports whether the predicate may treat one participant differently.
func (p *Predicate) isAsymmetric(words *Vocabulary) bool {
	declaresSymmetry := slices.ContainsFunc(words.Terms, func(t Term) bool { return transition.ReadSetOfTerm(&t).Symmetric })
	return p.namesParticipant || p.reading.Asymmetric || !declaresSymmetry
}

// restrictReductions records which reductions of sys preserve the predicate.
func (p remembered) restrictReductions(sys *transition.System, words *Vocabulary) {
	if p.isAsymmetric(words) {
		sys.AsymmetricPredicate = fmt.Sprintf("the predicate %s may refer to a specific participant", p.name)
	}
	if p.Bits > 0 { // Its history is part of every state.
		sys.SetAbstraction(nil)
	}
}

// prepend adds properties before the model's own.
func prepend(sys *transition.System, asked []transition.Property) {
	sys.Properties = slices.Concat(asked, sys.Properties)
	if claims := sys.Claims; claims != nil {
		sys.Claims = func(can func(string) bool) []transition.Property { return slices.Concat(asked, claims(can)) }
	}
}
