package replicatest_test

import (
	"fmt"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"mc/internal/test/testtier"
	"mc/kafkatest/replicatest"
	"mc/kafkatest/replicatest/internal/rlog"
)

// recorder is a test that keeps its output.
type recorder struct {
	testing.TB
	output string
	failed bool
}

func (r *recorder) Log(args ...any) { r.output += fmt.Sprint(args...) }

func (r *recorder) Error(args ...any) {
	r.failed = true
	r.Log(args...)
}

// checkHere saves a failure under the current directory.
func checkHere(t *testing.T, config replicatest.Config) *recorder {
	t.Helper()
	r := &recorder{TB: t}
	replicatest.Check(r, config)
	t.Log(r.output)
	return r
}

func expect(t *testing.T, r *recorder, failed bool, phrases ...string) {
	t.Helper()
	if r.failed != failed {
		t.Errorf("failed = %v, want %v", r.failed, failed)
	}
	for _, phrase := range phrases {
		if !strings.Contains(r.output, phrase) {
			t.Errorf("the output lacks %q", phrase)
		}
	}
}

func passes(t *testing.T, config replicatest.Config, phrases ...string) {
	t.Helper()
	t.Chdir(t.TempDir())
	expect(t, checkHere(t, config), false, phrases...)
}

func fails(t *testing.T, config replicatest.Config, phrases ...string) *recorder {
	t.Helper()
	t.Chdir(t.TempDir())
	r := checkHere(t, config)
	expect(t, r, true, phrases...)
	return r
}

func failsBriefly(t *testing.T, config replicatest.Config) {
	t.Helper()
	match := regexp.MustCompile(`^FAILS \((\d+) step`).FindStringSubmatch(fails(t, config).output)
	if match == nil {
		t.Fatal("no counterexample")
	}
	if steps, _ := strconv.Atoi(match[1]); steps > 20 {
		t.Errorf("the counterexample has %d steps", steps)
	}
}

// defaults claims the faults that a design survives.
func defaults(d rlog.Design) replicatest.Config {
	config := replicatest.Config{New: d.New, Crashes: 2, PowerFailures: 1, FlushesEveryWrite: d.FlushesEveryWrite, NoExhaustiveSearch: d.Files}
	if d.NoELR {
		config.PowerFailures = 0
	}
	return config
}

// small has few walks and the smallest search.
func small(d rlog.Design) replicatest.Config {
	config := defaults(d)
	config.Walks = 20
	if !d.Files {
		config.Bounds = replicatest.Bounds{Records: 1}
	}
	return config
}

// sized is the default check in the full tier, and otherwise a small one.
func sized(d rlog.Design) replicatest.Config { return testtier.Pick(small(d), defaults(d)) }

func TestSafeDesignsPass(t *testing.T) {
	testtier.Long(t)
	for name, design := range map[string]rlog.Design{
		"module":      {},
		"batches":     {Batches: true},
		"lookup":      {EpochLookup: true},
		"refusal":     {RefusesBelowMinISR: true},
		"checkpoint":  {PeriodicCheckpoint: true},
		"flush":       {FlushesEveryWrite: true},
		"marker":      {EpochMarker: true},
		"no-elr":      {NoELR: true},
		"outsiders":   {WaitsForOutsiders: true, PeriodicCheckpoint: true},
		"rejection":   {FailsWaitingWrites: true},
		"timed":       {TimedISR: true},
		"sessionless": sessionless(""),
		"files":       {Files: true},
		"combined":    {Batches: true, EpochLookup: true, RefusesBelowMinISR: true, PeriodicCheckpoint: true, EpochMarker: true, FixedElections: true},
	} {
		t.Run(name, func(t *testing.T) { passes(t, sized(design), "No violation with 3 brokers") })
	}
}

func TestBugsAreCaught(t *testing.T) {
	testtier.Long(t)
	for _, bug := range testtier.Pick(rlog.Bugs[:2], rlog.Bugs) {
		t.Run(string(bug), func(t *testing.T) { failsBriefly(t, defaults(rlog.Design{Bug: bug})) })
	}
}

func TestLateTruncationIsCaught(t *testing.T) {
	testtier.Long(t)
	config := small(rlog.Design{Bug: rlog.AcceptsStaleTruncation})
	fails(t, config, "the built-in schedule late-truncation-after-election", "respond b3: b3 deletes r1")

	config = small(rlog.Design{Bug: rlog.AcceptsStaleTruncation, NoELR: true})
	config.New = withoutElect(config.New)
	fails(t, config, "the built-in schedule late-truncation-")
}

func TestLateTruncationOfUnchangedLogIsCaught(t *testing.T) {
	config := small(rlog.Design{Bug: rlog.ComparesOnlyLogEnd})
	config.New = withoutElect(config.New)
	fails(t, config, "the built-in schedule late-truncation-of-unchanged-log", "respond b3: b3 deletes r1")
}

func TestDroppedExpansionIsCaught(t *testing.T) {
	testtier.Long(t)
	config := small(rlog.Design{WaitsForOutsiders: true, Bug: rlog.AppliesRepeatedMetadata})
	if !replicatest.FailsWithoutWalks(config) {
		t.Error("no trace or schedule fails")
	}
}

// withoutElect returns nodes that ignore the optional event Elect.
func withoutElect(newNode func(*replicatest.Env) replicatest.Node) func(*replicatest.Env) replicatest.Node {
	return func(env *replicatest.Env) replicatest.Node {
		w := on(func(*wrapper, replicatest.Elect) {})
		w.node = newNode(env)
		return &w
	}
}

func TestRecoveryBugInFiles(t *testing.T) {
	testtier.Long(t)
	temporary := t.TempDir()
	t.Setenv("TMPDIR", temporary)
	failsBriefly(t, defaults(rlog.Design{Files: true, Bug: rlog.SkipsEpochRecovery}))
	if left, _ := filepath.Glob(filepath.Join(temporary, "replicatest*")); left != nil {
		t.Errorf("%d directories of nodes remain", len(left))
	}
}

func TestClusterSizes(t *testing.T) {
	testtier.Long(t)
	for _, brokers := range []int{2, 4, 5} {
		t.Run(strconv.Itoa(brokers), func(t *testing.T) {
			config := sized(rlog.Design{})
			config.Brokers = brokers
			passes(t, config, fmt.Sprintf("No violation with %d brokers", brokers))

			config = defaults(rlog.Design{Bug: rlog.TruncatesOnRestart})
			config.Brokers = brokers
			failsBriefly(t, config)
		})
	}
}

func TestUnclaimedFaultIsNamed(t *testing.T) {
	config := small(rlog.Design{NoELR: true})
	config.PowerFailures = 1
	fails(t, config, "power-failure b", "Config.PowerFailures")
}

func TestFaultsCanBeExcluded(t *testing.T) {
	testtier.Long(t)
	config := defaults(rlog.Design{Bug: rlog.NoRetry})
	config.Walks, config.NoExhaustiveSearch = 300, true
	fails(t, config, "Config.NoControllerTimeouts")
	config.NoControllerTimeouts = true
	passes(t, config)

	config.New = rlog.Design{Bug: rlog.AcceptsStaleResponse}.New
	config.NoLateFetches = true
	passes(t, config)
}
