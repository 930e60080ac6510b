package script

// This file derives the constants that the steps of a script need.

import (
	"maps"
	"slices"
	"strconv"
	"strings"

	"mc/model"
	"mc/model/kafka"
	"mc/model/kafka/internal/catalog"
	"mc/model/schedule"
)

// defaults returns the constants that a script needs, so that its spec can omit them. Each bound
// counts the actions that the steps request. No bound is higher than that, because a positive
// bound also switches on a part of the model, such as checkpoint files, and some parts exclude others.
func defaults(sc schedule.Script) map[string]string {
	if !slices.ContainsFunc(sc.Steps, ownCommand) {
		return map[string]string{} // An exported trace keeps the constants of its check.
	}
	actions := requestedActions(sc)
	counts := map[string]int{"records": 0, "process_crashes": 0, "power_failures": 0, "session_expirations": 0, "session_recoveries": 0} // The model or a mode has other defaults.
	maps.Copy(counts, boundsOf(actions))
	ofStart(sc.Init, counts)
	counts["fetch_records"] = max(counts["records"], 1)
	counts["max_leader_epoch"], counts["lag_timeouts"] = kafka.MaxLeaderEpoch, kafka.Unbounded

	out := map[string]string{"acks": "any", "track_acks": "with-hw", "fetch_response_hw": "after"}
	for name, count := range counts {
		out[name] = strconv.Itoa(min(count, catalog.Named(name).Constant().Max))
	}
	enable := func(name, value string, needed bool) {
		if needed {
			out[name] = value
		}
	}
	enable("track_acks", "separate", actions["AckCheck"] > 0)
	enable("fetch_response_hw", "either", actions["FetchEarly"] > 0)
	enable("consumer", "on", actions["Poll"] > 0)
	enable("partial_loss", "on", actions["PartialCrash"] > 0)
	enable("same_min_isr", "on", actions["ChangeMinIsr"] > 0)
	enable("reassignment", "process", slices.ContainsFunc(sc.Steps, isProcess))
	enable("reassignment_requests", "any", slices.ContainsFunc(sc.Steps, namesTarget))
	enable("next_leader", "in-order", slices.ContainsFunc(sc.Steps, namesTarget))
	return out
}

// boundsOf converts numbers of actions to the positive bounds that allow them.
func boundsOf(actions map[string]int) map[string]int {
	counts := map[string]int{"records": actions["Produce"] + actions["HalfAppend"]}
	for _, bound := range catalog.Bounds {
		for _, action := range bound.Actions {
			counts[bound.Name] += actions[action]
		}
	}
	maps.DeleteFunc(counts, func(_ string, n int) bool { return n == 0 })
	return counts
}

// requestedActions returns how often the steps and the clock of a script can take each action.
func requestedActions(sc schedule.Script) map[string]int {
	actions := map[string]int{}
	if sc.Clock != nil {
		actions["Fence"], actions["Unfence"], actions["ProduceTimeout"] = kafka.Unbounded, kafka.Unbounded, kafka.Unbounded
	}
	if sc.Clock["checkpoint"] > 0 {
		actions["Checkpoint"] = kafka.Unbounded
	}
	for _, step := range sc.Steps {
		command := meant(step.Command)
		c, ok := find(command.Name)
		if !ok {
			continue
		}
		if !ownCommand(step) && c.action != "FenceTogether" {
			actions[c.action]++ // Its arguments may include the elected broker.
			continue
		}
		a, _ := c.read(command) // Validate reports the error.
		switch n := many(c, a); {
		case a.on("early"):
			actions["FetchEarly"] += n
		case c.action == "LossyCrash" && len(a["keeps"]) > 0:
			actions["PartialCrash"] += n
			actions["Kill"] += n // The broker may keep every record.
		default:
			actions[c.action] += n
		}
	}
	return actions
}

// ownCommand reports a command of the language rather than an action of the
// model by its name.
func ownCommand(step schedule.Step) bool {
	name := unwrapped(step.Command).Name
	return name != "do" && name != "look"
}

// isProcess reports a command that only a reassignment as a process has.
func isProcess(step schedule.Step) bool {
	switch step.Command.Name {
	case "complete-reassignment", "cancel-reassignment", "stop-replica", "other-leaves", "other-stopped":
		return true
	}
	return namesTarget(step)
}

// namesTarget reports whether a step requests a reassignment that does more than remove replicas.
func namesTarget(step schedule.Step) bool {
	c := step.Command
	return meant(c).Name == "reassign-ordered" ||
		c.Name == "reassign" && slices.ContainsFunc(c.Args, func(a schedule.Arg) bool { return a.Key == "add" || a.Key == "to" })
}

// meant is the command that an action by its own name comes to: both need the same.
func meant(c schedule.Command) schedule.Command {
	if c = unwrapped(c); c.Name != "do" {
		return c
	}
	rule, args := actionOf(c)
	return schedule.Line(hyphened(rule) + " " + args)
}

// ofStart adds what the start of a script needs: room for its records, and budgets that
// keep what is given.
func ofStart(given []model.Given, n map[string]int) {
	var names []string
	ends := map[string]int{}
	for _, at := range given {
		switch list := spread(words(at.Values)); at.Key {
		case "log":
			names = append(names, list...)
			ends[at.Of] += len(list)
		case "log_start":
			start, _ := args{at.Key: at.Values}.number(at.Key, 0)
			ends[at.Of] += max(start, 0)
		}
		for _, budget := range keptBy[at.Key] {
			n[budget] = max(n[budget], 1)
		}
		switch values := words(at.Values); {
		case at.Key == "role" && slices.Contains(values, "down"):
			n["process_crashes"]++
		case at.Key == "fenced":
			n["session_expirations"] += len(values)
		case at.Key == "stopping":
			n["controlled_shutdowns"] += len(values)
		case at.Key == "clean":
			n["controlled_shutdowns"]++
		}
	}
	slices.Sort(names)
	last := len(slices.Compact(names))
	for _, name := range names {
		if own, is := ownName(name); is {
			last = max(last, own)
		}
	}
	for _, end := range ends {
		last = max(last, end)
	}
	n["records"] += last
}

// keptBy are the budgets without which a run does not keep what is given.
var keptBy = map[string][]string{"checkpoint": {"checkpoints"}, "flushed": {"power_failures", "flushes"}, "consumed": {"reads"}, "log_start": {"retentions"},
	"min_isr": {"min_isr_changes"}, "fetcher": {"fetcher_failures"}}

// many is how often the command does what it does: once for every broker.
func many(c *command, a args) int {
	if c.name == "fence-together" {
		return 2
	}
	if c.name == "produce" {
		count, _ := a.number("count", max(1, len(spread(a["values"])))) // Fits reports the error.
		return count
	}
	keys := c.keys()
	if len(keys) == 0 {
		return 1
	}
	list := a[keys[0]]
	if strings.Join(list, "") == "all" {
		return kafka.MaxBrokers
	}
	return max(1, len(list))
}
