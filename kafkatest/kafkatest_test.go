package kafkatest_test

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"testing/synctest"

	"mc/internal/test/testtier"
	kt "mc/kafkatest"
	"mc/model"
	"mc/model/kafka"
)

type (
	options  = []kt.Option
	property = model.Property[kafka.State]
)

// recorder keeps what Check reports.
type recorder struct {
	testing.TB
	output string
	failed bool
}

func (r *recorder) Log(args ...any) { r.output += fmt.Sprintln(args...) }

func (r *recorder) Error(args ...any) {
	r.Log(args...)
	r.failed = true
}

const passes, fails = false, true

// expect calls Check, and matches a pattern against its unwrapped output.
func expect(t *testing.T, list options, wantFailure bool, pattern string) string {
	t.Helper()
	r := &recorder{TB: t}
	kt.Check(r, list...)
	t.Log(r.output)
	if r.failed != wantFailure {
		t.Errorf("failed = %t, want %t", r.failed, wantFailure)
	}
	if !regexp.MustCompile(pattern).MatchString(strings.Join(strings.Fields(r.output), " ")) {
		t.Errorf("the output does not match %q", pattern)
	}
	return r.output
}

func small(list ...kt.Option) options {
	return slices.Concat(options{kt.Replicas(2), kt.Records(1), kt.Crashes(0)}, list)
}

func never(bad func(*kafka.State) bool, needs ...string) kt.Option {
	p := model.Invariant("mine", "", func(s *kafka.State) error {
		if bad(s) {
			return errors.New("the state is bad")
		}
		return nil
	})
	p.Needs = needs
	return kt.Invariants(p)
}

func impossible(*kafka.State) bool { return false }
func commits(s *kafka.State) bool  { return s.Ghosts.Committed.End > 0 }

var (
	elr      = kt.Mode("elr")
	complete = kt.Invariants(model.Invariant("mine", "", isrComplete))
)

// TestGuide runs the Go test of the CI guide, of which guide_test.go is a copy.
func TestGuide(t *testing.T) {
	guide, guideErr := os.ReadFile("../docs/ci.md")
	source, sourceErr := os.ReadFile("guide_test.go")
	if err := errors.Join(guideErr, sourceErr); err != nil {
		t.Fatal(err)
	}
	block := strings.NewReplacer("kafkatest_test", "beliefs", "guideTest", "TestISR").Replace(string(source))
	if !strings.Contains(string(guide), "```go\n"+block+"```") {
		t.Errorf("docs/ci.md lacks this code block:\n%s", block)
	}
	testtier.Long(t)
	guideTest(t)

	spec := filepath.Join(t.TempDir(), "isr-complete.yaml")
	if err := os.WriteFile(spec, regexp.MustCompile("name: isr-complete\n[^`]*").Find(guide), 0o666); err != nil {
		t.Fatal(err)
	}
	expect(t, options{kt.Spec(spec)}, passes, `4 of 4 properties hold`)
	expect(t, options{kt.Spec(spec), kt.Mode("legacy")}, fails, `KIP-101`)
}

func TestZeroCrashes(t *testing.T) {
	expect(t, small(elr), passes, `elr mode: .* hold.*2 replicas, min ISR 2, 1 record Faults: 2 expired`)
}

func TestGuarantees(t *testing.T) {
	testtier.Long(t)
	expect(t, options{elr, kt.Replicas(2)}, passes, `2 records Faults: 1 crash`)
	expect(t, small(kt.Mode("epoch"), kt.Crashes(1)), passes, `epoch mode`)
	expect(t, small(elr, kt.PowerFailures(1)), passes, `1 power failure`)
	expect(t, small(elr, kt.PowerFailures(1), kt.MinISR(1)), fails, `min ISR 1.*FAILS`)
	expect(t, small(kt.Mode("legacy"), kt.Replicas(3)), fails, `Cause .*Fixed by KIP-101.*mc check --strict --replicas`)
	expect(t, small(kt.Release("4.1")), fails, `incomplete.*other bounds have known violations`)
	expect(t, small(kt.Release("3.9"), kt.PowerFailures(1)), fails, `Kafka 3.9.*FAILS`)
}

func TestInvariants(t *testing.T) {
	testtier.Long(t)
	acknowledges := func(s *kafka.State) bool { return s.Ghosts.AckedAll != kafka.Ghosts{}.AckedAll }
	untested := model.Invariant("mine", "", isrComplete)
	untested.Premise = impossible
	staysFenced := model.ActionProperty("mine", "", func(before *kafka.State, _ model.Action, after *kafka.State) error {
		if before.Controller.Fenced&^after.Controller.Fenced != 0 {
			return errors.New("a fenced broker returns")
		}
		return nil
	})
	for name, c := range map[string]struct {
		options options
		fails   bool
		pattern string
	}{
		"holds":         {small(elr, complete), passes, `elr mode: .*holds +mine`},
		"cause and fix": {small(kt.Mode("legacy"), kt.Replicas(3), complete), fails, `lacks a committed offset.*Cause .*KIP-101`},
		"release":       {small(kt.Release("3.9"), never(commits)), fails, `Kafka 3.9.*the state is bad`},
		"bare release":  {options{kt.Release("3.9"), complete}, fails, `lacks a committed offset`},
		"two records":   {options{elr, kt.Replicas(2), never(func(s *kafka.State) bool { return s.Ghosts.Committed.End > 1 })}, fails, `2 records.*FAILS`},
		"tracks acks":   {small(elr, never(acknowledges)), fails, `the state is bad`},
		"tracking off":  {small(elr, never(acknowledges), kt.Set("track_acks", "off")), fails, `vacuous.*track_acks`},
		"unmet need":    {small(elr, never(impossible, "reads"), kt.Set("reads", "0")), fails, `vacuous.*reads`},
		"met need":      {small(elr, never(impossible, "reads")), passes, `holds +mine`},
		"listed name":   {small(elr, never(impossible, "reads or process_crashes>0"), kt.Crashes(1)), passes, `holds +mine`},
		"premise":       {small(elr, kt.Invariants(untested)), fails, `vacuous`},
		"routine event": {small(elr, kt.Invariants(staysFenced)), fails, `session_recoveries|shutdown`},
		"step":          {small(elr, kt.Invariants(staysFenced), kt.Set("session_recoveries", "1")), fails, `a fenced broker returns`},
		"writer":        {small(elr, never(func(s *kafka.State) bool { s.Controller.Fenced = 0; return false })), fails, `property mine modifies its input state: s.Controller.Fenced`},
		"panic": {small(elr, never(func(s *kafka.State) bool { return []bool{false}[s.Ghosts.Committed.End] })), fails,
			`"mine" panicked: .*index out of range.*kafkatest_test.go:\d+$`},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			output := expect(t, c.options, c.fails, c.pattern)
			if found := regexp.MustCompile(`mc (check|replay|prove) .*|--check|Proved`).FindString(output); found != "" {
				t.Errorf("the output has a command or a theorem: %s", found)
			}
		})
	}
}

func TestInvariantMayNameABroker(t *testing.T) {
	testtier.Long(t)
	for b := range 3 {
		onlyFenced := func(s *kafka.State) bool { return s.Controller.Fenced == kafka.Of(b) }
		expect(t, options{elr, never(onlyFenced)}, fails, fmt.Sprintf(`FAILS \(1 step\).*b%d's session expires`, b+1))
	}
}

func TestInvariantsGetOnlyTheRequestedReduction(t *testing.T) {
	testtier.Long(t)
	states := func(list ...kt.Option) int {
		const pattern = `searched all (\d+) states`
		output := expect(t, append(small(elr, kt.Replicas(3), kt.Set("lag_timeouts", "0")), list...), passes, pattern)
		match := regexp.MustCompile(pattern).FindStringSubmatch(output)
		if match == nil {
			t.FailNow()
		}
		n, _ := strconv.Atoi(match[1])
		return n
	}
	reduced, symmetric, all := states(kt.Set("track_acks", "with-hw")), states(complete, kt.Symmetric()), states(complete)
	if reduced >= symmetric || symmetric >= all {
		t.Errorf("got %d reduced, %d symmetric and %d unreduced states, want increasing counts", reduced, symmetric, all)
	}
}

// writeSpec writes a small spec with further keys.
func writeSpec(t *testing.T, dir, name, keys string) kt.Option {
	t.Helper()
	file := filepath.Join(dir, name+".yaml")
	text := "name: " + name + "\nmodel: kafka\nmode: elr\nset: {replicas: 2, records: 1, process_crashes: 0}\n" + keys
	if err := os.WriteFile(file, []byte(text), 0o666); err != nil {
		t.Fatal(err)
	}
	return kt.Spec(file)
}

func TestSpecKeepsItsChecks(t *testing.T) {
	testtier.Long(t)
	spec := func(keys string) kt.Option { return writeSpec(t, t.TempDir(), "own", keys) }
	const commit = "never: {commit: hw(b) > 0}\n"
	expect(t, options{spec(commit), complete}, fails, `FAILS .*commit.*holds +mine`)
	expect(t, options{spec(commit + "expect: {commit: violated}"), complete}, passes, `holds +mine`)
	expect(t, options{spec("without: [LagTimeout]"), never(commits)}, fails, `holds.*the state is bad`)
	expect(t, options{spec("limits: {states: 10}"), complete}, fails, `\(exit 3\).*\(exit 3\)`)
	const control = "never: hw(b) > 1\ncontrols: {more: {set: {%s: 2}}}"
	expect(t, options{spec(fmt.Sprintf(control, "records")), complete}, passes, `control more.*holds +mine`)
	expect(t, options{spec(fmt.Sprintf(control, "lag_timeouts")), complete}, fails, `control more.*holds +mine`)
	expect(t, options{kt.Spec("kip-101-data-loss"), complete}, fails, `lacks a committed offset`)
}

func TestSuiteIsNotCached(t *testing.T) {
	testtier.Long(t)
	dir, cache := t.TempDir(), t.TempDir()
	t.Setenv("MC_CACHE", cache)
	writeSpec(t, dir, "a", "")
	writeSpec(t, dir, "b", "")
	expect(t, options{kt.Spec(dir), never(commits)}, fails, `the state is bad`)
	if files, err := os.ReadDir(cache); err != nil || len(files) > 0 {
		t.Errorf("the cache has %v (error %v)", files, err)
	}
}

func TestInvalidOptions(t *testing.T) {
	named := func(name string) kt.Option { return kt.Invariants(model.Invariant(name, "", isrComplete)) }
	for pattern, list := range map[string]options{
		`nothing to check`:                      {{}, kt.Records(1)},
		`^mc: missing.yaml: no such file[^:]*$`: {kt.Spec("missing.yaml"), complete},
		`needs a name`:                          {kt.Mode("")},
		`no such mode; use one of legacy`:       {kt.Mode("erl")},
		`both "3.9" and "4.0"`:                  {kt.Release("3.9"), kt.Release("4.0")},
		`crashes -1: the value must be from 0`:  {elr, kt.Crashes(-1)},
		`no constant "recrods"`:                 {elr, kt.Set("recrods", "1")},
		`"a,b": the name is invalid`:            {elr, named("a,b")},
		`"committed-on-leader": .* already`:     {elr, named("committed-on-leader")},
		`"none": .* already`:                    {elr, named("none")},
		`"mine": .* already`:                    {elr, complete, complete},
		`function is nil`:                       {elr, kt.Invariants(model.Invariant[kafka.State]("mine", "", nil))},
		`not supported`:                         {elr, kt.Invariants(property{Name: "mine", Kind: model.Reachable, Goal: commits})},
		`"mine": .*no constant "raeds"`:         small(elr, never(impossible, "raeds")),
	} {
		expect(t, list, fails, pattern)
	}
}

func TestCheckInBubble(t *testing.T) {
	testtier.Long(t)
	synctest.Test(t, func(t *testing.T) {
		expect(t, small(kt.Mode("epoch")), passes, "hold")
		expect(t, options{kt.Mode("legacy"), kt.Records(1), kt.Crashes(0)}, fails, "violated")
	})
}

func TestOwnBoundsOfASpecAreAccepted(t *testing.T) {
	testtier.Long(t)
	const spec = `name: orders
model: kafka
release: "4.1"
set: {replicas: 2, records: 1, process_crashes: 0, session_expirations: 0, lag_timeouts: 0, planned_elections: 0}
check: [committed-on-leader]
`
	file := filepath.Join(t.TempDir(), "orders.yaml")
	if err := os.WriteFile(file, []byte(spec), 0o666); err != nil {
		t.Fatal(err)
	}
	expect(t, options{kt.Spec(file)}, passes, `known violation`)
}
