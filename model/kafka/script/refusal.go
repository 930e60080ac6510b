package script

import (
	"errors"
	"fmt"
	"strings"

	"mc/model"
	"mc/model/kafka"
	"mc/model/kafka/internal/formernames"
	"mc/model/kafka/internal/refusal"
	"mc/model/schedule"
)

var errTrial = errors.New("the action is not enabled")

// refuse says why an action is not enabled: the reason, where one is known,
// and what could be done instead.
func (x *Player) refuse(rule string, args ...uint8) error {
	if x.isTrial {
		return errTrial
	}
	a, ok := x.action(rule, args)
	if !ok {
		return fmt.Errorf("the model of this run has no action %s", rule)
	}
	d := &disabledAction{text: x.Model.Text(a), why: refusal.Why(x.p, x.Now(), rule, a.Args).Why, absent: x.Model.Rules[a.Rule].Absent}
	if len(args) < len(x.Model.Rules[a.Rule].Params) { // The step names no elected broker.
		d.text = strings.Join(strings.Fields(d.text)[:1+len(args)], " ")
	}
	d.message = d.reason() + "; enabled actions: " + few(x.Enabled(), 8)
	return d
}

// disabledAction is the error of an action that the model does not allow in the current state.
type disabledAction struct {
	message string // what a step that expects the refusal can match
	text    string // the action
	why     string // the condition that fails, or "" if only a constant prevents the action
	absent  bool   // the constants disable the action in every state
}

func (d *disabledAction) Error() string { return d.message }

func (d *disabledAction) reason() string {
	if d.why == "" {
		return d.text + " is not enabled"
	}
	return d.text + " is not enabled: " + d.why
}

func few(list []string, n int) string {
	if len(list) == 0 {
		return "no actions at all"
	}
	text := strings.Join(list[:min(n, len(list))], ", ")
	if len(list) > n {
		text += fmt.Sprintf(" and %d more", len(list)-n)
	}
	return text
}

// refusedAs is what is wrong with a refusal that was expected.
func (x *Player) refusedAs(w *schedule.Want, err error) string {
	want := strings.Join(w.Values, ", ")
	if current, ok := formernames.Table.Refusals[want]; ok {
		want = current
	}
	switch {
	case err == nil:
		return "the command succeeded, but the step expects it to be refused: " + want
	case !strings.Contains(err.Error(), want):
		return fmt.Sprintf("refused with %q, which does not contain %q", err, want)
	}
	return ""
}

// whyNot offers the reasons why actions are not enabled.
func whyNot(m *model.Model[kafka.State], v model.Values) (schedule.Refuses[kafka.State], error) {
	p, err := kafka.NewProtocol(v)
	if err != nil {
		return nil, err
	}
	return func(now *kafka.State, a model.Action) schedule.Refusal {
		return refusal.Why(p, now, m.Rules[a.Rule].Name, a.Args)
	}, nil
}

func name(b uint8) string { return kafka.NodeOf(int(b)).String() }
