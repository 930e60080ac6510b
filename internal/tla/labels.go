package tla

import (
	"cmp"
	"crypto/sha256"
	"slices"
	"strings"
	"sync"

	"mc/internal/tla/eval"
	"mc/internal/tla/value"
	"mc/model"
	"mc/model/transition"
)

// labelTable fits the arguments of an action into the six bytes of a model.Action.
// The bytes are a hash of the label, so they depend on the order of evaluation only if
// two labels differ in nothing but the names of their arguments.
type labelTable struct {
	mutex  sync.Mutex
	labels map[model.Action]transition.Label
	whole  sync.Map // the []model.Field of each action; see transition.Source.KeepArguments
}

func (t *labelTable) arguments(a model.Action) []model.Field {
	kept, _ := t.whole.Load(a)
	fields, _ := kept.([]model.Field)
	return fields
}

// add returns the action that stands for the label.
func (t *labelTable) add(rule uint16, label transition.Label) model.Action {
	t.mutex.Lock()
	defer t.mutex.Unlock()
	if t.labels == nil {
		t.labels = map[model.Action]transition.Label{}
	}
	for sum := sha256.Sum256([]byte(label.Text + label.Location)); ; sum = sha256.Sum256(sum[:]) {
		a := model.Action{Rule: rule, Args: model.Args(sum[:])}
		a.Args[0] |= 1 // The actions of a search have zero Args.
		if other, taken := t.labels[a]; !taken || other.Text == label.Text && other.Location == label.Location && slices.EqualFunc(other.Args, label.Args, sameName) {
			t.labels[a] = label
			return a
		}
	}
}

func sameName(a, b model.Field) bool { return a.Name == b.Name }

// label describes an action. An action from a search has only the name of its rule.
func (s *Spec) label(a model.Action) transition.Label {
	s.labels.mutex.Lock()
	defer s.labels.mutex.Unlock()
	if label, found := s.labels.labels[a]; found {
		return label
	}
	return transition.Label{Text: s.rules[a.Rule].Name, Location: s.rules[a.Rule].Ref}
}

// labelledNext is the successor function of traces. Its actions identify their arguments.
func (w *worker) labelledNext(s transition.Ptr, emit func(model.Action, transition.Ptr)) error {
	defer w.endExpansion()
	var tooLong error
	err := publicError(w.beginExpansion().Describe(w.state(s), func(step eval.Step, successor eval.State) bool {
		a := w.spec.labels.add(uint16(step.Action), w.labelOf(step))
		if tooLong = w.keepArguments(a, step); tooLong == nil {
			emit(a, pointerTo(successor))
		}
		return tooLong == nil
	}))
	return cmp.Or(tooLong, err)
}

// stepsTo implements transition.Source.StepsTo.
func (w *worker) stepsTo(s transition.Ptr, rule int, next transition.Ptr, accept func(model.Action) bool) {
	defer w.endExpansion()
	_ = w.beginExpansion().DescribeTo(w.state(s), rule, w.state(next), func(step eval.Step) bool {
		return !accept(w.spec.labels.add(uint16(rule), w.labelOf(step)))
	})
}

// keepArguments records the whole arguments of an action, if the worker keeps them.
func (w *worker) keepArguments(a model.Action, step eval.Step) error {
	if !w.keeps || w.spec.labels.arguments(a) != nil {
		return nil
	}
	var fields []model.Field
	h := w.heap()
	for _, arg := range step.Args {
		v := arg.Value
		if !h.IsSet(v) || h.Size(v) <= transition.MaxShown {
			_ = value.Catch(func() { v = h.Intern(v) }) // A set that cannot be expanded stays symbolic.
		}
		field, err := w.wholeField(arg.Name, v)
		if err != nil {
			return err
		}
		fields = append(fields, field)
	}
	w.spec.labels.whole.Store(a, fields)
	return nil
}

func (w *worker) labelOf(step eval.Step) transition.Label {
	label := transition.Label{Text: step.Name, Location: location(step.Span)}
	var texts []string
	for _, arg := range step.Args {
		field := w.field(arg.Name, w.expandSmallSet(arg.Value))
		label.Args, texts = append(label.Args, field), append(texts, field.Value)
	}
	if len(texts) > 0 {
		label.Text += "(" + strings.Join(texts, ", ") + ")"
	}
	return label
}

// expandSmallSet lists the elements of an argument such as 1..3, as a state does. A replay
// and the ITF export then treat it like any other set.
func (w *worker) expandSmallSet(v value.Value) value.Value {
	const maxElements = 64
	if h := w.heap(); h.Kind(v) == value.KindSymbolic && h.Size(v) <= maxElements {
		_ = value.Catch(func() { v = h.Intern(v) }) // A set that cannot be expanded stays symbolic.
	}
	return v
}
