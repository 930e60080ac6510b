package web

import (
	"cmp"
	"context"
	"errors"
	"strings"

	"mc/internal/teaching/coach"
)

// coach says how far the goal is. The request has the answer to an exercise, or else the steps of a
// challenge, whose goal is to violate the first property of its spec.
func (e *Engine) coach(ctx context.Context, q Question) (*coach.Advice, error) {
	if q.Text != "" {
		grade, err := e.grade(ctx, q)
		switch {
		case err != nil:
			return nil, err
		case grade.Progress == nil:
			return &coach.Advice{Status: coach.Unknown, Text: strings.Join(grade.Says, " ")}, nil
		}
		return withoutUndo(grade.Progress), nil
	}
	p, err := e.at(q.Place)
	if err != nil {
		return nil, err
	}
	if len(p.spec.Check) == 0 {
		return nil, errors.New("the challenge has no goal; name a property under the key check of its spec")
	}
	session, err := p.entry.Begin(p.spec.Constants(), p.spec.Without) // The place's own session stays free for clicks.
	if err != nil {
		return nil, err
	}
	task := coach.Task{Session: session, Goal: p.spec.Check[0], Given: max(q.From, 0), MaxStates: q.Limits.States, Labels: q.Labels}
	task.Scope = "the faults and writes that the hints cover"
	advice, err := task.Advise(ctx, q.Steps)
	if err != nil {
		return nil, err
	}
	return withoutUndo(advice), nil
}

// withoutUndo omits the request to undo steps, for which the page has a button.
func withoutUndo(advice *coach.Advice) *coach.Advice {
	short := *advice
	short.Text = cmp.Or(advice.Reason, advice.Text)
	return &short
}
