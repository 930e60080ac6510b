package replicatest

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"mc/traces/steptable"
)

const (
	lineWidth = 110
	maxPeriod = 4 // the most rounds that a stall prints
)

// table returns the steps of a run, each with its effects and the state after it.
func (r *run) table() string {
	steps, worlds := r.schedule(), []*world{&r.journal.start}
	rows := []steptable.Step{{Title: "initial state"}}
	for i, s := range steps {
		after, title := &r.world, s.String()+": the faults stop"
		if !s.op.isRecovery() {
			after, title = &r.entries[i].after, s.String()
			if effects := r.effects(worlds[i], after); effects != nil {
				title += ": " + strings.Join(effects, "; ")
			}
		}
		worlds = append(worlds, after)
		rows = append(rows, steptable.Step{Number: strconv.Itoa(i + 1), State: i + 1, Title: title})
	}
	if r.fails() {
		rows[len(rows)-1].Marks = []string{"violation"}
	}
	return steptable.Table{Steps: rows, Columns: r.columns(worlds), Width: lineWidth}.String()
}

func (c *cluster) columns(worlds []*world) (columns []steptable.Column) {
	for _, b := range c.brokers {
		column := steptable.Replica(b.String())
		for _, w := range worlds {
			if w.down.has(b) {
				column.Cells = append(column.Cells, "  down")
				column.Labeled = append(column.Labeled, b.String()+": down")
			} else {
				column.AddOffsets(c.view(w, b).leo, c.view(w, b).hw)
			}
		}
		columns = append(columns, column)
	}
	leader, isr := steptable.Column{Heading: "leader"}, steptable.Column{Heading: "ISR"}
	for _, w := range worlds {
		leader.AddValue(leaderName(c.view(w, Controller).leader))
		isr.AddMembers(c.view(w, Controller).isr.names())
	}
	return append(columns, leader, isr)
}

func leaderName(b ID) string {
	if b == NoLeader {
		return steptable.EmptySet
	}
	return b.String()
}

// effects describes the changes of a step that the columns do not show.
func (c *cluster) effects(before, after *world) (effects []string) {
	add := func(subject, verb string, objects []string) {
		if len(objects) > 0 {
			effects = append(effects, subject+" "+verb+" "+strings.Join(objects, ", "))
		}
	}
	for _, b := range c.brokers {
		was, is := c.view(before, b), c.view(after, b)
		if (before.down | after.down).has(b) {
			continue
		}
		if was.leader != is.leader || was.epoch != is.epoch {
			effects = append(effects, b.String()+" "+role(b, is))
		}
		kept := c.logs.commonLength(was.log, is.log)
		add(b.String(), "deletes", c.recordNames(was.log, kept))
		add(b.String(), "appends", c.recordNames(is.log, kept))
		if is.leader == b && is.belowHW == after.committed {
			add(b.String(), "commits", c.recordNames(after.committed, c.logs.commonLength(before.committed, after.committed)))
		}
	}
	add("the producer", "gets an ack for", (after.acked &^ before.acked).names())
	for _, b := range c.brokers {
		if len(c.queues.items[after.link(b).requests]) > len(c.queues.items[before.link(b).requests]) {
			effects = append(effects, b.String()+" calls the controller")
		}
	}
	return effects
}

func role(b ID, v *view) string {
	switch v.leader {
	case b:
		return fmt.Sprintf("leads in epoch %d", v.epoch)
	case NoLeader:
		return "has no leader"
	}
	return fmt.Sprintf("follows %v in epoch %d", v.leader, v.epoch)
}

func (s *store) recordNames(log ref, from int) (names []string) {
	for _, record := range s.logs.items[log][from:] {
		names = append(names, recordName(record))
	}
	return names
}

// describeLogs prints the last state of each running broker.
func (r *run) describeLogs() string {
	text := "In the last state, with each record as value@epoch:\n"
	for _, b := range (r.all &^ r.world.down).members() {
		var records []string
		for _, record := range r.logs.items[r.view(b).log] {
			records = append(records, fmt.Sprintf("%s@%d", recordName(record), record.Epoch))
		}
		text += fmt.Sprintf("  %v %s, and has the log [%s]\n", b, role(b, r.view(b)), strings.Join(records, " "))
	}
	return text
}

// describeRepetition prints the last rounds of a stall, with their messages.
func (r *run) describeRepetition() string {
	rounds := make([]string, r.round+1)
	for _, e := range r.entries {
		rounds[e.round] += r.describeMessages(e)
	}
	for period := 1; period <= maxPeriod && 2*period <= r.round; period++ {
		last := rounds[len(rounds)-period:]
		if slices.Equal(last, rounds[len(rounds)-2*period:len(rounds)-period]) {
			return "These steps repeat without progress:\n" + cmp.Or(strings.Join(last, ""), "  Fetch and Tick events, on which no broker sends a message\n")
		}
	}
	return fmt.Sprintf("The last of %d rounds has these steps:\n%s", r.round, rounds[r.round])
}

// describeMessages returns nothing for a fetch or a tick without a message.
func (s *store) describeMessages(e entry) (text string) {
	for _, d := range e.inputs {
		switch {
		case d.in.message != 0:
			text += fmt.Sprintf("      %v gets %s\n", d.to, formatValue(s.messages[d.in.message]))
		case d.in.kind == timeoutEvent:
			text += fmt.Sprintf("      %v gets a timeout\n", d.to)
		}
	}
	if text == "" && (e.op == opReplicate || e.op == opTick) {
		return ""
	}
	return "  " + e.step.String() + "\n" + text
}
