package replicatest

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"mc/internal/base/english"
)

const (
	// The check looks for a shorter failure until one has at most shortFailure steps, or it has seen maxFailures.
	shortFailure = 12
	maxFailures  = 8
)

// Check runs the nodes of config.New as a simulated cluster with faults. It fails the test if they
// violate a guarantee, for example by losing a committed record. If the test passes, Check logs
// what it covered.
//
// Check shortens a failing trace, prints it, and saves it under testdata/mc. Later checks run the
// saved traces first. If the environment variable MC_STEPS has steps, as in a failure's rerun
// command, only those steps run.
func Check(t testing.TB, config Config) {
	t.Helper()
	if report, passes := check(t.Name(), config); passes {
		t.Log(report)
	} else {
		t.Error(report)
	}
}

// cannotCheck is the panic that ends a check without a verdict.
type cannotCheck struct{ reason string }

func stop(format string, args ...any) { panic(cannotCheck{fmt.Sprintf(format, args...)}) }

// asCannotCheck continues any other panic.
func asCannotCheck(cause any) cannotCheck {
	stopped, ok := cause.(cannotCheck)
	if !ok {
		panic(cause)
	}
	return stopped
}

// checker runs the phases.
type checker struct {
	config   Config
	test     string
	clusters []*cluster // one of live nodes for each min ISR

	shortest *failure
	failures int
	coverage coverage
	summary  summary
}

func check(test string, config Config) (report string, passes bool) {
	k := &checker{test: test}
	defer func() {
		if cause := recover(); cause != nil {
			report, passes = "replicatest cannot check the code: "+asCannotCheck(cause).reason+".", false
		}
	}()
	k.open(config)
	defer k.close()
	if steps := os.Getenv(stepsVariable); steps != "" {
		return k.rerun(parseSchedule(stepsVariable, strings.Split(steps, ";")))
	}
	k.runPhases()
	if k.shortest != nil {
		return k.shortest.report(test) + k.shortest.save(test), false
	}
	return k.summary.report(k.config), true
}

func (k *checker) open(config Config) {
	k.config = config.withDefaults()
	for _, minISR := range k.config.MinISR {
		k.clusters = append(k.clusters, newCluster(k.config, minISR))
	}
}

func (k *checker) close() {
	for _, c := range k.clusters {
		c.nodes.close()
	}
}

func (k *checker) runPhases() {
	scenarios := make([]*scenario, len(k.config.Traces))
	for i, file := range k.config.Traces {
		scenarios[i] = readScenario(file)
	}
	k.measureWaits()
	if k.runSaved(); k.shortest != nil {
		return
	}
	if k.summary.ownTraces = k.runTraces(scenarios); k.shortest != nil {
		return
	}
	k.runBuiltin()
	k.runWalks()
	if k.shortest != nil {
		return
	}
	k.coverage.require(k.clusters[0])
	for _, c := range k.clusters {
		if !k.config.NoExhaustiveSearch && k.shortest == nil {
			k.runSearch(c)
		}
	}
}

func (k *checker) measureWaits() {
	for _, c := range k.clusters {
		c.longestWait = c.measureWait()
	}
}

// runBuiltin runs the built-in traces and schedules.
func (k *checker) runBuiltin() {
	k.summary.builtinTraces = k.runTraces(builtinScenarios())
	for _, own := range ownSchedules {
		if s := parseSchedule(own.name, strings.Split(own.steps, ";")); !k.isDone() {
			k.clusterFor(s.minISR).followOwn(s.steps, func(r *run) { k.judge(r, "the built-in schedule "+own.name) })
		}
	}
}

// clusterFor returns the cluster with a min ISR, or else the first.
func (k *checker) clusterFor(minISR int) *cluster {
	return k.clusters[max(slices.Index(k.config.MinISR, minISR), 0)]
}

// judge notes the result of a run that has ended.
func (k *checker) judge(r *run, origin string) {
	if !r.fails() {
		k.coverage.add(r)
		return
	}
	if k.isDone() {
		return
	}
	k.failures++
	if f := shortenFailure(r, origin); k.shortest == nil || len(f.steps) < len(k.shortest.steps) {
		k.shortest = f
	}
}

func (k *checker) isDone() bool {
	return k.shortest != nil && (len(k.shortest.steps) <= shortFailure || k.failures >= maxFailures)
}

func (k *checker) rerun(s schedule) (report string, passes bool) {
	if s.minISR != 0 && !slices.Contains(k.config.MinISR, s.minISR) {
		stop("%s has min ISR %d, but Config.MinISR is %v", stepsVariable, s.minISR, k.config.MinISR)
	}
	if slices.ContainsFunc(s.steps, func(next step) bool { return next.op.isRecovery() }) {
		k.measureWaits()
	}
	r := k.clusterFor(s.minISR).play(s.steps)
	if r.fails() {
		return newFailure(r, stepsVariable).report(k.test), false
	}
	if len(r.schedule()) == 0 {
		stop("no step of %s was possible in the initial state, so nothing was checked. Correct the steps, or unset the variable", stepsVariable)
	}
	return fmt.Sprintf("No violation in the steps of %s, of which %d of %d were possible. Nothing else was checked.\n%s%s",
		stepsVariable, len(r.schedule()), len(s.steps), r.table(), describeOmitted(s.steps, r.schedule())), true
}

// describeOmitted returns a line with the wanted steps that a run did not take, if there are any.
func describeOmitted(wanted, taken []step) string {
	var omitted []string
	for _, s := range wanted {
		if len(taken) > 0 && taken[0] == s.withFault(s.fault.within(taken[0].fault.to)) {
			taken = taken[1:]
		} else {
			omitted = append(omitted, s.String())
		}
	}
	if omitted == nil {
		return ""
	}
	return "Not possible: " + strings.Join(omitted, "; ") + "\n"
}

func (k *checker) runSaved() {
	for _, file := range savedFiles(savedDir(k.test)) {
		s := readSchedule(file)
		if r := k.clusterFor(s.minISR).play(s.steps); r.fails() {
			k.shortest = newFailure(r, file)
			k.shortest.isSaved = true
			return
		}
		k.summary.saved++
	}
}

func (k *checker) runTraces(scenarios []*scenario) (results []traceResult) {
	for _, s := range scenarios {
		if !k.isDone() {
			results = append(results, k.clusterFor(s.minISR).follow(s, func(r *run) { k.judge(r, "the trace "+s.name) }))
		}
	}
	return results
}

func (k *checker) runWalks() {
	walks := k.config.Walks
	for _, c := range k.clusters {
		walker := newWalker(c)
		for i := 0; i < walks && !k.isDone(); i++ {
			r := walker.walk()
			if i < auditedWalks {
				r.requireSame(c.play(r.schedule()))
			}
			k.judge(r, "a random walk")
			k.summary.walks++
		}
		walks = (k.config.Walks + 3) / 4
	}
}

// runSearch searches within Config.Bounds, or within the largest default bounds that it can complete.
func (k *checker) runSearch(live *cluster) {
	s := newSearch(k.config, live.minISR)
	defer s.nodes.close()
	s.longestWait = live.longestWait
	ladder := k.config.ladder()
	var largest searchResult
	for _, next := range ladder {
		steps, result := s.run(next.Bounds, next.maxStates)
		if steps != nil {
			k.confirm(live, steps)
			return
		}
		if !result.isComplete {
			break
		}
		largest = result
	}
	if !largest.isComplete {
		stop("the exhaustive search with %s does not end within %s states of the cluster and a tenth as many of its nodes. "+
			"Tag counters and timestamps with `mc:\"-\"`, lower Config.Bounds, or set Config.NoExhaustiveSearch", ladder[0].Bounds, english.Number(uint64(ladder[0].maxStates)))
	}
	audit(s.cluster)
	k.summary.searches = append(k.summary.searches, largest)
}

// confirm repeats a failure of the search on live nodes.
func (k *checker) confirm(live *cluster, steps []step) {
	r := live.play(steps)
	if !r.fails() {
		stop("a failure of the exhaustive search does not occur on new nodes, so a node has state outside its fingerprint. %s", hiddenStateHint)
	}
	k.judge(r, "the exhaustive search")
}
