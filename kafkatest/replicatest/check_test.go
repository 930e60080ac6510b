package replicatest_test

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"testing"
	"testing/fstest"

	"mc/internal/test/testtier"
	"mc/kafkatest/replicatest"
	"mc/kafkatest/replicatest/internal/rlog"
)

func TestPassStatesItsBounds(t *testing.T) {
	passes(t, small(rlog.Design{}),
		"No violation with 3 brokers and min ISR 2 or 1.",
		"Crashes with min ISR 2: up to 2 in a run, or up to 1 if any is a power failure",
		"not reached: hw-above-log (step 11 exceeds Config.Crashes or PowerFailures)",
		"Random walks: 25 of 60 steps (seed 0)",
		"Exhaustive search with min ISR 2: every order of 1 record and 0 faults")
}

func TestFailureIsSavedAndRerun(t *testing.T) {
	broken := small(rlog.Design{Bug: rlog.AcksOnAppend})
	first := fails(t, broken, "(acked-all-never-lost): acknowledged record r1 is missing from leader", "LEO HW", "<- violation", "Saved in testdata")
	expect(t, checkHere(t, broken), true, "comes from testdata")
	expect(t, checkHere(t, small(rlog.Design{})), false, "Saved failures: 1")

	command := regexp.MustCompile(`Rerun: MC_STEPS='(.*)' go test -run '(.*)'`).FindStringSubmatch(first.output)
	if command == nil || !regexp.MustCompile(command[2]).MatchString(t.Name()) {
		t.Fatalf("the rerun command is %q", command)
	}
	t.Setenv("MC_STEPS", command[1])
	fails(t, broken, "comes from MC_STEPS", command[0])
	passes(t, small(rlog.Design{}), "Nothing else was checked")
	t.Setenv("MC_STEPS", "produce b1; respond b2; replicate b2")
	passes(t, small(rlog.Design{}), "2 of 3 were possible", "Not possible: respond b2\n")
	t.Setenv("MC_STEPS", "respond b2; answer b1")
	fails(t, small(rlog.Design{}), "no step of MC_STEPS was possible")
	t.Setenv("MC_STEPS", "produce b1; fly b2")
	fails(t, broken, `MC_STEPS: step 2, "fly b2", is unknown`)
}

func TestFirstSavedFormatOpens(t *testing.T) {
	t.Chdir(t.TempDir())
	saved := fstest.MapFS{"testdata/mc/" + t.Name() + "/old.steps": {Data: []byte("mc.steps/1\nmin-isr 2\nproduce b1\nexpire b1\nlearn b3\n")}}
	if err := os.CopyFS(".", saved); err != nil {
		t.Fatal(err)
	}
	expect(t, checkHere(t, small(rlog.Design{Bug: rlog.AcksOnAppend})), true, "FAILS (3 steps)", "old.steps")
}

func TestPowerFailureMustLoseARecord(t *testing.T) {
	testtier.Long(t)
	config := small(rlog.Design{FlushesEveryWrite: true})
	config.FlushesEveryWrite = false
	fails(t, config, "no power failure has lost a record", "Crash.Keep", "Config.FlushesEveryWrite")

	config = small(rlog.Design{NoELR: true})
	config.PowerFailures, config.FlushesEveryWrite = 1, true
	fails(t, config, "power-failure b")
}

func TestStallShowsItsRound(t *testing.T) {
	t.Setenv("MC_STEPS", "expire b2; reconnect b2; learn b1; replicate b2; lose-request b1; settle")
	fails(t, small(rlog.Design{Bug: rlog.NoRetry}), "b2 never joins the controller's ISR",
		"These steps repeat without progress:", "b1 gets fetch{incarnation:0 epoch:0 offset:0 lastEpoch:-1}")
}

// legacy.json comes from mc check --mode legacy -o, as in the README.
func TestOwnTrace(t *testing.T) {
	testtier.Long(t)
	file, err := filepath.Abs("testdata/legacy.json")
	if err != nil {
		t.Fatal(err)
	}
	for _, design := range []rlog.Design{{}, {Batches: true, EpochLookup: true, EpochMarker: true, FixedElections: true}} {
		config := small(design)
		config.Traces = []string{file}
		passes(t, config, "Your traces: 1 of 1 reached their decisive step")
	}
}

func TestReleasedTraces(t *testing.T) {
	testtier.Long(t)
	pattern, _ := filepath.Abs("../../internal/testdata/released/*/traces/kafka-search.json")
	config := small(rlog.Design{})
	if config.Traces, _ = filepath.Glob(pattern); len(config.Traces) == 0 {
		t.Fatal("no released traces")
	}
	// These traces restart a broker before its session expires.
	passes(t, config, fmt.Sprintf("Your traces: 0 of %d reached", len(config.Traces)), "restarts")
}

func TestEveryBuiltinTraceIsReached(t *testing.T) {
	config := small(rlog.Design{})
	config.PowerFailures, config.Skip = 3, replicatest.Skippable() // No design survives every trace.
	t.Chdir(t.TempDir())
	counts := regexp.MustCompile(`Built-in traces: (\d+) of (\d+)`).FindStringSubmatch(checkHere(t, config).output)
	if counts == nil || counts[1] != counts[2] {
		t.Errorf("got %q; a trace that goes on after its mistake needs an entry in earlyMistakes", counts)
	}
}

func TestBadInput(t *testing.T) {
	notATrace := filepath.Join(t.TempDir(), "trace.json")
	if err := os.WriteFile(notATrace, []byte("{}"), 0o644); err != nil {
		t.Fatal(err)
	}
	for want, change := range map[string]func(*replicatest.Config){
		"Config.New is nil":         func(c *replicatest.Config) { c.New = nil },
		"Config.New returns nil":    func(c *replicatest.Config) { c.New = func(*replicatest.Env) replicatest.Node { return nil } },
		"Config.Brokers is 6":       func(c *replicatest.Config) { c.Brokers = 6 },
		"Config.MinISR is [4]":      func(c *replicatest.Config) { c.MinISR = []int{4} },
		"must not be negative":      func(c *replicatest.Config) { c.Walks = -1 },
		"two different values":      func(c *replicatest.Config) { c.MinISR, c.MinISRChanges = []int{2}, 1 },
		"Config.Bounds has":         func(c *replicatest.Config) { c.Bounds.Records = 99 },
		`Config.Skip has "typo"`:    func(c *replicatest.Config) { c.Skip = []string{"typo"} },
		"Config.Traces: open":       func(c *replicatest.Config) { c.Traces = []string{"missing.json"} },
		"is not an mc trace file":   func(c *replicatest.Config) { c.Traces = []string{notATrace} },
		"Bounds and NoExhaustiveSe": func(c *replicatest.Config) { c.NoExhaustiveSearch = true },
	} {
		config := small(rlog.Design{})
		change(&config)
		fails(t, config, "replicatest cannot check the code", want)
	}
}

// wrapper changes how a correct node handles events, or what it reports.
type wrapper struct {
	node    replicatest.Node
	env     *replicatest.Env
	counter int
	hidden  int `mc:"-"`
	handle  func(*wrapper, replicatest.Event)
	change  func(*wrapper, *replicatest.State)
}

func (w *wrapper) Handle(e replicatest.Event) {
	if w.handle != nil {
		w.handle(w, e)
	} else {
		w.node.Handle(e)
	}
}

func (w *wrapper) State() replicatest.State {
	s := w.node.State()
	if w.change != nil {
		w.change(w, &s)
	}
	return s
}

func (w wrapper) config() replicatest.Config {
	config := small(rlog.Design{})
	config.New = func(env *replicatest.Env) replicatest.Node {
		node := w
		node.node, node.env = rlog.Design{}.New(env), env
		return &node
	}
	return config
}

// on replaces the handling of one kind of event.
func on[E replicatest.Event](handle func(*wrapper, E)) wrapper {
	return wrapper{handle: func(w *wrapper, event replicatest.Event) {
		if e, ok := event.(E); ok {
			handle(w, e)
		} else {
			w.node.Handle(event)
		}
	}}
}

func reporting(change func(*wrapper, *replicatest.State)) wrapper { return wrapper{change: change} }

func TestFaultyNodes(t *testing.T) {
	testtier.Long(t)
	shared := 0
	for want, w := range map[string]wrapper{
		"never reports that it is the leader": {handle: func(*wrapper, replicatest.Event) {}},
		"never acknowledges a new write":      on(func(*wrapper, replicatest.Produce) {}),
		"a consumer can never read it":        reporting(func(_ *wrapper, s *replicatest.State) { s.Readable = s.Readable[:min(1, len(s.Readable))] }),
		"(commits-without-lagging)":           on(func(*wrapper, replicatest.Lag) {}),
		"panics at check_test.go:":            on(func(*wrapper, replicatest.Restart) { panic("no log") }),
		"which no network can carry":          on(func(w *wrapper, _ replicatest.Tick) { w.env.Call(replicatest.Controller, func() {}) }),
		"outside a Request event":             on(func(w *wrapper, _ replicatest.Tick) { w.env.Reply(1) }),
		"keeps state in files":                on(func(w *wrapper, _ replicatest.Tick) { w.env.Dir() }),
		"is not deterministic": on(func(w *wrapper, e replicatest.Fetch) {
			if shared++; shared%7 != 0 {
				w.node.Handle(e)
			}
		}),
		"with the same fingerprint": on(func(w *wrapper, e replicatest.Fetch) {
			if w.hidden++; w.hidden != 9 {
				w.node.Handle(e)
			}
		}),
		"no run has committed a record": reporting(func(_ *wrapper, s *replicatest.State) { s.HW = 0 }),
		"no consumer could read":        reporting(func(_ *wrapper, s *replicatest.State) { s.Readable = nil }),
		"reports the leader 9":          reporting(func(_ *wrapper, s *replicatest.State) { s.Leader = 9 }),
		"(hw-within-log)":               reporting(func(_ *wrapper, s *replicatest.State) { s.HW++ }),
		"(leader-hw-monotone)":          reporting(func(_ *wrapper, s *replicatest.State) { s.HW -= max(len(s.Log)-s.HW, 0) }),
		"(every-hw-within-running-isr)": reporting(func(_ *wrapper, s *replicatest.State) { s.HW = len(s.Log) }),
		"(log-matching-below-hw)": reporting(func(w *wrapper, s *replicatest.State) {
			if w.env.ID == 3 && s.Leader != 3 && s.HW > 0 {
				s.Log = append([]replicatest.Record{{Epoch: 9, Value: s.Log[0].Value}}, s.Log[1:]...)
			}
		}),
	} {
		t.Run(want, func(t *testing.T) { fails(t, w.config(), want) })
	}
}

func TestNondeterminismIsBrief(t *testing.T) {
	writes := 0
	flaky := on(func(w *wrapper, e replicatest.Produce) {
		if writes++; writes%7 != 0 {
			w.node.Handle(e)
		}
	})
	if output := fails(t, flaky.config(), "is not deterministic", "State.Log").output; len(output) > 450 {
		t.Errorf("the message has %d bytes", len(output))
	}
}

func TestNondeterminismNamesItsStep(t *testing.T) {
	lags := 0
	config := on(func(w *wrapper, e replicatest.Lag) {
		if lags++; lags%2 == 0 { // No State changes before the controller gets the call.
			w.node.Handle(e)
		}
	}).config()
	output := fails(t, config, "is not deterministic: its use of Env.Call differs", "differs after a later").output
	if !regexp.MustCompile(`^replicatest cannot check the code: (b\d) .*shrink [b\d,]+ leader=b\d"`).MatchString(output) {
		t.Error("the message does not name a broker and its Lag event")
	}
}

func TestMessagesMayDifferBetweenRuns(t *testing.T) {
	testtier.Long(t)
	clock := 0
	config := wrapper{handle: func(w *wrapper, event replicatest.Event) {
		if e, ok := event.(replicatest.Request); ok && w.env.ID != replicatest.Controller {
			if _, isGreeting := e.Message.(greeting); isGreeting {
				return
			}
		}
		w.node.Handle(event)
		if _, ok := event.(replicatest.Tick); ok && w.env.ID == 1 {
			clock++ // Both the contents and the order of the calls depend on it.
			w.env.Call(replicatest.ID(2+clock%2), greeting{clock})
			w.env.Call(replicatest.ID(3-clock%2), greeting{clock})
		}
	}}.config()
	config.Bounds, config.NoExhaustiveSearch = replicatest.Bounds{}, true
	passes(t, config)
}

func TestCounterNeedsNoSearch(t *testing.T) {
	testtier.Long(t)
	config := on(func(w *wrapper, _ replicatest.Tick) { w.counter++ }).config()
	config.Bounds = replicatest.Bounds{}
	fails(t, config, "does not end within", "Tag counters")
	config.NoExhaustiveSearch = true
	passes(t, config, "Exhaustive search: turned off")
}

// The walks here are too few to lose a request, so the search must find the stall.
func TestSearchFindsFailure(t *testing.T) {
	testtier.Long(t)
	config := defaults(rlog.Design{Bug: rlog.NoRetry})
	config.Walks, config.Seed, config.Bounds = 1, 1, replicatest.Bounds{Faults: 2}
	fails(t, config, "comes from the exhaustive search", "(recovers)")
}
