package replicatest

import (
	"fmt"
	"strings"

	"mc/internal/base/english"
	"mc/internal/base/term"
)

// coverage notes the effects that some run has had. Without them, a pass would say little.
type coverage struct {
	commits, reads, elects, losesRecords, publishesMinISR bool
}

func (v *coverage) add(r *run) {
	v.commits = v.commits || r.world.committed != 0
	v.reads = v.reads || r.world.consumed != 0
	first := r.cluster.view(&r.journal.start, Controller).leader
	v.elects = v.elects || r.view(Controller).leader != first && r.view(Controller).leader != NoLeader
	var exposed [maxBrokers + 1]ref // the log of each broker before a power failure that does not keep all of it
	for i := range r.entries {
		e := &r.entries[i]
		switch before := r.cluster.view(r.worldAfter(i), e.broker); {
		case e.op == opPowerFailure && int(e.arg) < before.leo:
			exposed[e.broker] = before.log
		case e.op == opSetMinISR:
			v.publishesMinISR = v.publishesMinISR || e.after.metadata != r.worldAfter(i).metadata
		case e.op == opRestart:
			v.losesRecords = v.losesRecords || !r.logs.isPrefix(exposed[e.broker], r.cluster.view(&e.after, e.broker).log)
			exposed[e.broker] = 0
		}
	}
}

// require stops a check whose properties hold only because nothing has happened.
func (v *coverage) require(c *cluster) {
	switch {
	case !v.commits:
		stop("no run has committed a record. Let State report a broker's Leader, Log and HW")
	case !v.elects:
		stop("no run has changed the leader. Let the controller handle Expire events, and report its Leader in State")
	case !v.reads && !c.skips(consumerRepeatable):
		stop("no consumer could read a record in any run. Let State report Readable, or add %q to Config.Skip", properties[consumerRepeatable].name)
	case !v.losesRecords && c.config.PowerFailures > 0 && !c.config.FlushesEveryWrite:
		stop("no power failure has lost a record. Truncate the log to Crash.Keep entries after a power failure, " +
			"or set Config.FlushesEveryWrite if the code flushes every write")
	case !v.publishesMinISR && c.config.MinISRChanges > 0:
		stop("no change of min ISR has changed the metadata. Let the controller handle SetMinISR events, and publish the value with Env.Publish")
	}
}

// summary describes the phases of a check that passes.
type summary struct {
	saved                    int
	ownTraces, builtinTraces []traceResult
	walks                    int
	searches                 []searchResult // one for each min ISR
}

func (s *summary) report(config Config) string {
	var minISRs []string
	for _, minISR := range config.MinISR {
		minISRs = append(minISRs, fmt.Sprint(minISR))
	}
	lines := []string{
		fmt.Sprintf("No violation with %d brokers and min ISR %s.", config.Brokers, english.List(minISRs, "or")),
		"Faults: " + describeFaults(config),
	}
	if len(config.Skip) > 0 {
		lines = append(lines, "Not checked: "+strings.Join(config.Skip, ", "))
	}
	if s.saved > 0 {
		lines = append(lines, fmt.Sprintf("Saved failures: %d, none of which fails now", s.saved))
	}
	lines = append(lines, describeTraces("Your traces", s.ownTraces)...)
	lines = append(lines, describeTraces("Built-in traces", s.builtinTraces)...)
	lines = append(lines, fmt.Sprintf("Random walks: %s of %d steps (seed %d)", english.Number(uint64(s.walks)), walkLength, config.Seed))
	if config.NoExhaustiveSearch {
		lines = append(lines, "Exhaustive search: turned off")
	}
	for i, search := range s.searches {
		line := fmt.Sprintf("Exhaustive search with min ISR %d: every order of %v (%s states)", config.MinISR[i], search.bounds, english.Number(search.states))
		if search.limitsQueues {
			line += fmt.Sprintf(", with up to %d queued calls to the controller per broker", maxQueued)
		}
		lines = append(lines, line)
	}
	return strings.Join(lines, "\n")
}

func describeFaults(config Config) string {
	faults := []string{"expired sessions", "lagging followers", "elections", "lost fetch responses"}
	if !config.NoLateFetches {
		faults = append(faults, "late and lost calls")
	}
	if !config.NoControllerTimeouts {
		faults = append(faults, "controller timeouts")
	}
	if config.MinISRChanges > 0 {
		faults = append(faults, "up to "+english.Count(config.MinISRChanges, "change")+" of min ISR")
	}
	text := strings.Join(faults, ", ") + "\n"
	if config.Crashes == 0 && config.PowerFailures == 0 {
		return text + "Crashes: none, because Config.Crashes and PowerFailures are 0"
	}
	text += fmt.Sprintf("Crashes with min ISR %d: up to %d in a run", config.MinISR[0], max(config.Crashes, config.PowerFailures))
	if config.PowerFailures == 0 {
		return text + ", and no power failure"
	}
	return text + fmt.Sprintf(", or up to %d if any is a power failure", config.PowerFailures)
}

// describeTraces lists the traces that have reached their decisive step, and then the others by reason.
func describeTraces(heading string, results []traceResult) []string {
	if len(results) == 0 {
		return nil
	}
	var reasons []string
	names := map[string][]string{}
	for _, result := range results {
		if result.reason != "" && names[result.reason] == nil {
			reasons = append(reasons, result.reason)
		}
		names[result.reason] = append(names[result.reason], result.name)
	}
	lines := []string{fmt.Sprintf("%s: %d of %d reached their decisive step", heading, len(names[""]), len(results))}
	addWrapped := func(text string) {
		for line := range term.Wrap("", text, lineWidth-2) {
			lines = append(lines, "  "+line)
		}
	}
	if reached := names[""]; reached != nil {
		addWrapped("reached: " + strings.Join(reached, ", "))
	}
	for _, reason := range reasons {
		addWrapped(fmt.Sprintf("not reached: %s (%s)", strings.Join(names[reason], ", "), reason))
	}
	return lines
}
