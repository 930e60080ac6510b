package script

// This file writes actions as the commands that the replay guide uses.

import (
	"fmt"
	"slices"
	"strings"

	"mc/model"
	"mc/model/kafka"
	"mc/model/schedule"
)

// spellings has the forms of some actions, shortest first. The digits after $ select arguments.
// Any other action has the name of its command, and its arguments in order.
var spellings = map[string][]string{
	"Produce":       {"produce $1", "produce $1 acks=$2"},
	"FetchEarly":    {"fetch $1 early=yes"},
	"Shrink":        {"shrink $2", "shrink $2 leader=$1"},
	"ProposeShrink": {"shrink $2", "shrink $2 leader=$1"},
	"LagTimeout":    {"lag-out $2", "lag-out $2 leader=$1"},
	"Retry":         {"retry $3", "retry $3 to=$1 acks=$2"},
	"Fence":         {"expire $1"},
	"Unfence":       {"reconnect $1"},
	"Reassign":      {"reassign to=$1"},
	"Kill":          {"process-crash $1"},
	"PartialCrash":  {"power-failure $1 keeps=$2"},
}

// electsKey is the argument with which any command chooses the leader that its action elects.
const electsKey = "elects"

// runElecting runs a command that names the leader to elect.
func (x *Player) runElecting(c *command, a args) error {
	b, err := x.leader(a, electsKey)
	if err != nil {
		return err
	}
	before := len(x.Taken)
	x.elects = kafka.NodeOf(int(b))
	defer func() { x.elects = 0 }()
	if err := c.run(x, a); err != nil {
		return err
	}
	if leader := x.Now().Controller.Leader; leader != x.elects {
		x.Forget(before)
		return fmt.Errorf("the controller cannot elect %s in this step, and the leader would be %s; remove %s=%[1]s", x.elects, leader, electsKey)
	}
	return nil
}

// spell returns for each action of a run the first of its forms that takes exactly that action.
func spell(m *model.Model[kafka.State], v model.Values, run *model.Path[kafka.State]) (list []schedule.Command, err error) {
	x, err := newPlayer(m, v, schedule.Script{}, nil)
	if err != nil {
		return nil, err
	}
	x.isTrial = true
	for i, step := range run.Steps {
		takesAction := func(c schedule.Command) bool {
			defer x.Forget(i)
			succeeds := x.Do(c) == nil && x.Refusal() == ""
			return succeeds && len(x.Taken) == i+1 && m.Text(x.Taken[i].Action) == m.Text(step.Action)
		}
		forms := formsOf(&m.Rules[step.Action.Rule], step.Action)
		command := schedule.Command{Name: "do", Args: []schedule.Arg{{Values: []string{m.Text(step.Action)}}}}
		if k := slices.IndexFunc(forms, takesAction); k >= 0 {
			command = forms[k]
		}
		if list = append(list, command); !x.Take(step.Action) {
			return nil, fmt.Errorf("step %d of the run is not enabled", i+1)
		}
	}
	return list, nil
}

// formsOf returns the commands that may take an action, shortest first.
func formsOf(rule *model.Rule[kafka.State], a model.Action) (forms []schedule.Command) {
	var replacements []string
	arguments, endings := "", []string{""}
	for i, p := range rule.Params {
		text := p.Text(a.Args[i])
		if p.Name == kafka.Elected {
			endings = append(endings, " "+electsKey+"="+text)
			continue
		}
		arguments += " " + text
		replacements = append(replacements, fmt.Sprint("$", i+1), strings.ReplaceAll(text, "+", ","))
	}
	lines := slices.Clone(spellings[rule.Name])
	if i := slices.IndexFunc(commands, func(c command) bool { return c.action == rule.Name }); i >= 0 {
		lines = append(lines, commands[i].name+arguments)
	}
	for _, line := range append(lines, hyphened(rule.Name)+arguments) {
		for _, ending := range endings {
			forms = append(forms, schedule.Line(strings.NewReplacer(replacements...).Replace(line)+ending))
		}
	}
	return forms
}
