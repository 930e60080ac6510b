package twophase

import (
	"fmt"

	"mc/model"
)

type steps = model.Steps[State]

// rules are the same in both variants; one that a variant does not have is
// never enabled there, so that a schedule can be taken from one to the other.
func (p protocol) rules() []model.Rule[State] {
	manager := []model.Param{{Name: "manager", Show: func(i uint8) string { return name(int(i)) }, Values: model.Range(0, p.managers-1)}}
	return []model.Rule[State]{
		{Name: "Prepare", Doc: "A resource manager prepares, which is a promise to commit.",
			Params: manager, Expand: p.prepare, Tell: tellPrepare},
		{Name: "Abort", Doc: "A resource manager that has not prepared aborts.",
			Params: manager, Expand: p.abort, Tell: tellAbort},
		{Name: "ChangeMind", Doc: "A manager that has promised to commit aborts its part.",
			Params: manager, Expand: p.changeMind, Tell: tellChangeMind, Fault: true, Absent: !p.changesMind},
		{Name: "Hear", Doc: "The transaction manager receives a resource manager's promise to commit.",
			Params: manager, Expand: p.hear, Tell: tellHear},
		{Name: "DecideCommit", Doc: "The transaction manager, which has every promise, decides to commit.",
			Expand: p.decideCommit},
		{Name: "DecideAbort", Doc: "The transaction manager decides to abort.", Expand: p.decideAbort},
		{Name: "Obey", Doc: "A resource manager receives the decision and applies it.",
			Params: manager, Expand: p.obey, Tell: tellObey},
	}
}

func (p protocol) prepare(s *State, out *steps) {
	for i := range p.managers {
		if s.Managers[i] == Working {
			out.Step(uint8(i)).Managers[i] = Prepared
		}
	}
}

func (p protocol) abort(s *State, out *steps) {
	for i := range p.managers {
		if s.Managers[i] == Working {
			out.Step(uint8(i)).Managers[i] = Aborted
		}
	}
}

func (p protocol) changeMind(s *State, out *steps) {
	if !p.changesMind {
		return
	}
	for i := range p.managers {
		if s.Managers[i] == Prepared {
			out.Step(uint8(i)).Managers[i] = Aborted
		}
	}
}

func (p protocol) hear(s *State, out *steps) {
	if s.Decision.Final() {
		return
	}
	for i := range p.managers {
		if s.Managers[i] == Prepared && !s.Heard.Has(i) {
			out.Step(uint8(i)).Heard |= 1 << i
		}
	}
}

func (p protocol) decideCommit(s *State, out *steps) {
	if !s.Decision.Final() && s.Heard == p.all() {
		out.Step().Decision = Committed
	}
}

func (p protocol) decideAbort(s *State, out *steps) {
	if !s.Decision.Final() {
		out.Step().Decision = Aborted
	}
}

func (p protocol) obey(s *State, out *steps) {
	if !s.Decision.Final() {
		return
	}
	for i := range p.managers {
		if !s.Managers[i].Final() {
			out.Step(uint8(i)).Managers[i] = s.Decision
		}
	}
}

const tm = "tm" // the transaction manager

func tellPrepare(a model.Args, _, _ *State) model.Story {
	rm := name(int(a[0]))
	return model.Story{Title: rm + " promises to commit",
		Words: fmt.Sprintf("%s prepares and promises to commit.", rm)}
}

func tellAbort(a model.Args, _, _ *State) model.Story {
	rm := name(int(a[0]))
	return model.Story{Title: rm + " aborts",
		Words: fmt.Sprintf("%s aborts before it has prepared.", rm)}
}

func tellChangeMind(a model.Args, before, _ *State) model.Story {
	rm := name(int(a[0]))
	words := fmt.Sprintf("%s aborts its part, although it has promised to commit.", rm)
	if before.Heard.Has(int(a[0])) {
		words += " The transaction manager has already received the promise."
	}
	return model.Story{Title: rm + " breaks its promise", Words: words}
}

func tellHear(a model.Args, before, after *State) model.Story {
	rm := name(int(a[0]))
	return model.Story{Title: "tm receives the vote of " + rm,
		Words: fmt.Sprintf("The transaction manager receives %s's promise to commit. It now has promises from %s.",
			rm, after.Heard),
		Arrows: []model.Arrow{{From: rm, To: tm, Text: "prepared"}}}
}

func tellObey(a model.Args, before, _ *State) model.Story {
	rm := name(int(a[0]))
	what := map[Phase]string{Committed: "commit", Aborted: "abort"}[before.Decision]
	return model.Story{Title: fmt.Sprintf("%s applies the decision: %s", rm, what),
		Words: fmt.Sprintf("%s receives the decision and changes from %s to %s.",
			rm, before.Managers[a[0]], before.Decision),
		Arrows: []model.Arrow{{From: tm, To: rm, Text: what}}}
}
