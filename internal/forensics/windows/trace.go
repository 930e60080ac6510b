package windows

import (
	"fmt"
	"maps"
	"slices"

	"mc/model"
	"mc/model/evidence"
	"mc/model/kafka"
)

// record stores the way to a node as the trace of a window.
func (c *Checker) record(w *Window, s *search, n *node) {
	var steps []*step
	for at := n.trail; at != nil; at = at.previous {
		steps = append(steps, at)
	}
	names := legend{search: s}
	state := s.initial
	for _, at := range slices.Backward(steps) {
		switch last := len(w.actions) - 1; {
		case at.metadata != nil:
			names.epoch(state.Controller.Epoch, at.metadata.epoch)
			if last >= 0 {
				w.Lines[last] = append(w.Lines[last], at.metadata.evidence())
			}
		case at.observation != nil:
			if last >= 0 {
				w.Lines[last] = append(w.Lines[last], at.observation.evidence())
			}
		default:
			w.actions, w.Lines = append(w.actions, at.action), append(w.Lines, nil)
			s.replay(&state, at.action)
			if s.model.Rules[at.action.Rule].Name == "Produce" {
				names.record(&state.Brokers[at.action.Args[0]].Log)
			}
		}
	}
	w.Loses, w.Legend = n.lostAcked, names.entries()
	w.Constants = s.traceBounds(w.actions, &n.state)
	if actions, ok := c.inAssignmentOrder(s, w.actions); ok {
		w.actions = actions
		delete(w.Constants, "next_leader")
	}
	maps.Copy(w.Constants, c.options.Set)
}

// replay applies an action to s and reports whether it was enabled. It ignores
// arguments that the machine's rule does not have.
func (m *machine) replay(s *kafka.State, a model.Action) bool {
	rule := &m.model.Rules[a.Rule]
	var args [len(a.Args)]int
	for i, arg := range a.Args {
		args[i] = int(arg)
	}
	t := m.apply(s, rule.Name, kafka.Nobody, args[:len(rule.Params)]...)
	if t != nil {
		*s = t.After
	}
	return t != nil
}

// inAssignmentOrder removes the elected leaders from the actions, if the
// assignment order elects the same leaders. Under another release, the
// controller can then react to the same failures with different elections.
func (c *Checker) inAssignmentOrder(s *search, actions []model.Action) (plain []model.Action, ok bool) {
	ordered, err := c.machine(s.scenario.with(map[string]string{"next_leader": "in-order"}).with(c.options.Set).constants)
	if err != nil {
		return nil, false
	}
	want, got := s.initial, ordered.initial
	for _, a := range actions {
		if !s.replay(&want, a) || !ordered.replay(&got, a) || want.Controller.Leader != got.Controller.Leader {
			return nil, false
		}
		plain = append(plain, ordered.result.Action)
	}
	return plain, true
}

// legend translates the names in a trace to those in the logs.
type legend struct {
	search  *search
	epochs  [kafka.MaxLeaderEpoch + 1][]int32
	records []evidence.LegendEntry
}

func (l *legend) epoch(inModel kafka.Epoch, logged int32) {
	l.epochs[inModel] = append(l.epochs[inModel], logged)
}

// record names the last record of a log.
func (l *legend) record(log *kafka.Log) {
	offsets := l.search.offsets
	l.records = append(l.records, evidence.LegendEntry{Name: log.Records[log.End-1].Value().String(),
		Is: span("offset", offsets[log.End-1], offsets[log.End]-1)})
}

func (l *legend) entries() (list []evidence.LegendEntry) {
	for b, id := range l.search.scenario.brokers {
		list = append(list, evidence.LegendEntry{Name: kafka.NodeOf(b).String(), Is: fmt.Sprintf("broker %d", id)})
	}
	for e, logged := range l.epochs {
		if len(logged) > 0 {
			list = append(list, evidence.LegendEntry{Name: fmt.Sprintf("epoch %d", e), Is: span("leader epoch", logged[0], slices.Max(logged))})
		}
	}
	return append(list, l.records...)
}

func span[T int32 | int64](noun string, first, last T) string {
	if first == last {
		return fmt.Sprintf("%s %d", noun, first)
	}
	return fmt.Sprintf("%ss %d to %d", noun, first, last)
}
