package windows

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"mc/internal/forensics/dataloss"
	"mc/model"
	"mc/model/kafka"
)

// DefaultMaxStates is the default of Options.MaxStates.
const DefaultMaxStates = 200_000

const (
	// The state limits of one search. A window with a finding gets findingFactor times as many.
	usualStates    = 2_000
	thoroughStates = 5_000
	findingFactor  = 5
	// thoroughScenarios is the number of scenarios that get a thorough search.
	thoroughScenarios = 3
	// windowStates is what each searched window costs in addition to its searches.
	windowStates = 20
	maxMachines  = 128
)

const limitReason = "The search stopped at its state limit."

// Options configure a Checker.
type Options struct {
	Release   string            // overrides the release in the logs
	Set       map[string]string // overrides constants of the model
	MaxStates int               // for all partitions together
	// NoTraces omits the traces of partitions without a proven loss. Their windows
	// then share one search if they are identical after renumbering.
	NoTraces bool
}

// Checker checks partitions against the model. It is not safe for concurrent use.
type Checker struct {
	options  Options
	states   int
	machines map[string]*machine

	report  *dataloss.Report
	cluster *cluster
	release map[string]string // nil if the release is unknown

	outcomes map[string]outcome // by shape
}

// NewChecker returns an error if the model does not have the release or a constant.
func NewChecker(o Options) (*Checker, error) {
	var base scenario
	var err error
	if o.Release != "" {
		if base.constants, err = releaseConstants(o.Release); err != nil {
			return nil, err
		}
	}
	if len(o.Set) > 0 {
		o.Set = base.with(o.Set).constants
		constants, err := kafka.Template.Constants(o.Set)
		if err != nil {
			return nil, err
		}
		if _, err = model.Resolve(constants, o.Set); err != nil {
			return nil, err
		}
		maps.DeleteFunc(o.Set, func(name, value string) bool { return base.constants[name] == value })
	}
	o.MaxStates = cmp.Or(o.MaxStates, DefaultMaxStates)
	return &Checker{options: o, machines: map[string]*machine{}}, nil
}

// Check returns the conformance of a partition. After the state limit is
// reached, it only looks for contradictions.
func (c *Checker) Check(ctx context.Context, r *dataloss.Report, p *dataloss.Partition) *Result {
	if c.report != r {
		c.report = r
		c.use(newCluster(r))
	}
	return c.check(ctx, p, r.History(p))
}

func (c *Checker) use(facts *cluster) {
	c.cluster, c.outcomes = facts, map[string]outcome{}
	c.release, _ = releaseConstants(cmp.Or(c.options.Release, facts.release)) // An unknown release is reported as an assumption.
}

func (c *Checker) check(ctx context.Context, p *dataloss.Partition, events []dataloss.Event) *Result {
	if p.Incomplete {
		return &Result{Reason: "The partition has more events than mc can keep in memory."}
	}
	if recreated(events) {
		return &Result{Reason: "The logs mix several topics with the same name."}
	}
	stated := statements(events)
	if r := contradiction(stated, c.cluster.zooKeeper); r != nil {
		return r
	}
	if reason := c.stopped(ctx); reason != "" {
		return &Result{Reason: reason, Stopped: true}
	}
	h := newHistory(events, stated, c.cluster)
	if len(h.byBroker) == 0 {
		return &Result{Reason: "The broker logs show no leader epoch of this partition."}
	}
	intervals := slices.DeleteFunc(h.split(p.Findings), func(v *interval) bool {
		return v.last < len(h.versions)-1 && len(v.findings) == 0 && v.end().Before(c.cluster.since)
	})
	r := &Result{Verdict: Explained, Windows: make([]Window, len(intervals))}
	for _, withFindings := range []bool{true, false} {
		for i, v := range intervals {
			if len(v.findings) > 0 == withFindings {
				r.Windows[i] = c.explain(ctx, p, v)
			}
		}
	}
	for _, w := range r.Windows {
		if w.Verdict == NotChecked && w.Reason == c.stopped(ctx) {
			r.Verdict, r.Reason, r.Evidence, r.Stopped = NotChecked, w.Reason, nil, true
		}
		if r.Verdict == Explained && (w.Verdict != Explained || len(w.Reason) > len(r.Reason)) {
			r.Verdict, r.Reason, r.Evidence = w.Verdict, w.Reason, w.Evidence
		}
	}
	return r
}

// stopped returns the reason why no more searches can run, or "".
func (c *Checker) stopped(ctx context.Context) string {
	switch {
	case ctx.Err() != nil:
		return "The search was interrupted."
	case c.states >= c.options.MaxStates:
		return limitReason
	}
	return ""
}

func (c *Checker) explain(ctx context.Context, p *dataloss.Partition, v *interval) Window {
	w := Window{FirstEpoch: int(v.versions[v.first].epoch), LastEpoch: int(v.versions[v.last].epoch), hasFinding: len(v.findings) > 0}
	if w.Reason = c.stopped(ctx); w.Reason != "" {
		return w
	}
	find, traced := c.findOnce, !c.options.NoTraces || p.Verdict == dataloss.Lost
	if traced {
		find = c.find
	}
	s, found, err := find(ctx, p, v)
	if err != nil {
		w.Verdict, w.Reason = NotModelled, err.Error()
		w.Evidence = []dataloss.Evidence{v.versions[v.first].evidence()}
		return w
	}
	var notes []string
	for _, id := range v.brokers {
		if _, logged := v.byBroker[id]; !logged {
			notes = append(notes, fmt.Sprintf("The logs show no role change of broker %d.", id))
		}
	}
	if found != nil {
		if len(s.scenario.assumed) > 0 {
			notes = append(notes, "The model assumes "+strings.Join(s.scenario.assumed, " and ")+".")
		}
		w.Verdict, w.Reason = Explained, strings.Join(notes, " ")
		if traced {
			c.record(&w, s, found)
		}
		return w
	}
	if w.Reason = cmp.Or(c.stopped(ctx), strings.Join(notes, " ")); w.Reason == "" {
		w.Verdict, w.Evidence = NotModelled, s.unmatched(s.furthest)
		w.Reason = "A bounded search found no run of the model that matches the logs. Log lines may be missing, or the model may lack an operation."
	}
	if traced && s.furthest.lostAcked && w.hasFinding {
		c.record(&w, s, s.furthest)
	}
	return w
}

func mayLose(p *dataloss.Partition) bool {
	return slices.ContainsFunc(p.Findings, func(f dataloss.Finding) bool { return f.Class != dataloss.Uncommitted })
}

// unsupported is a sentence that says why the model cannot run an interval.
type unsupported string

func (u unsupported) Error() string { return string(u) }

// find searches each scenario, first with the usual moves only. It returns the
// search that succeeded and its result, or else the search that got furthest.
func (c *Checker) find(ctx context.Context, p *dataloss.Partition, v *interval) (*search, *node, error) {
	if reason := v.exceedsModel(!c.cluster.zooKeeper); reason != "" {
		return nil, nil, unsupported(reason)
	}
	defer func() { c.states += windowStates }()
	run := func(s *search, limit int) *node {
		if len(v.findings) > 0 {
			limit *= findingFactor
		}
		s.states = 0
		found := s.run(ctx, min(limit, c.options.MaxStates-c.states))
		c.states += s.states
		// In ZooKeeper mode, brokers log a topic's settings only when they are created or changed.
		if found != nil && c.cluster.zooKeeper && s.took(found, "ElectUnclean") {
			s.scenario = s.scenario.with(nil, "that an operator requested the unclean election")
		}
		return found
	}
	var failed []*search
	for _, one := range c.scenarios(p.Topic, v) {
		m, err := c.machine(one.constants)
		switch {
		case err != nil:
			return nil, nil, unsupported(fmt.Sprintf("The model does not support this configuration: %v.", err))
		case m.protocol.Brokers != len(v.brokers):
			return nil, nil, unsupported("The number of replicas in the model differs from the number in the logs.")
		case m.protocol.Truncation != kafka.TruncateOnFetch || m.protocol.IsrUpdate != kafka.ViaAlterPartition:
			return nil, nil, unsupported("Logs can be explained only for Kafka 2.8 and later.")
		}
		s := &search{interval: v, machine: m, scenario: one, exactEpochs: !c.cluster.zooKeeper, mayLose: mayLose(p)}
		if found := run(s, usualStates); found != nil {
			return s, found, nil
		}
		failed = append(failed, s)
	}
	if len(failed) == 0 {
		return nil, nil, unsupported("The logs do not show the replicas of this partition.")
	}
	slices.SortStableFunc(failed, func(a, b *search) int { return a.remaining(a.furthest) - b.remaining(b.furthest) })
	for _, s := range failed[:min(len(failed), thoroughScenarios)] {
		s.thorough = true
		if found := run(s, thoroughStates); found != nil {
			return s, found, nil
		}
	}
	return failed[0], nil, nil
}
