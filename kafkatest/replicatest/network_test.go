package replicatest_test

import (
	"regexp"
	"slices"
	"testing"

	"mc/internal/test/testtier"
	"mc/kafkatest/replicatest"
	"mc/kafkatest/replicatest/internal/rlog"
)

type greeting struct{ epoch int }

// greeter is a broker that greets each new leader, and fetches only after the reply.
type greeter struct {
	replicatest.Node
	env            *replicatest.Env
	retries, waits bool
}

func (g *greeter) Handle(event replicatest.Event) {
	switch e := event.(type) {
	case replicatest.Metadata:
		before := g.State()
		g.Node.Handle(e)
		if s := g.State(); s.Epoch != before.Epoch {
			g.waits = s.Leader != replicatest.NoLeader && s.Leader != g.env.ID && s.Epoch > 0
			g.greet()
		}
		return
	case replicatest.Fetch:
		if g.waits {
			if g.retries {
				g.greet()
			}
			return
		}
	case replicatest.Request:
		if m, ok := e.Message.(greeting); ok {
			g.env.Reply(m)
			return
		}
	case replicatest.Response:
		if m, ok := e.Message.(greeting); ok {
			g.waits = g.waits && m.epoch != g.State().Epoch
			return
		}
	case replicatest.Crash:
		g.waits = false
	}
	g.Node.Handle(event)
}

func (g *greeter) greet() {
	if s := g.State(); g.waits {
		g.env.Call(s.Leader, greeting{s.Epoch})
	}
}

// greeters has no crashes, because a broker that is down loses a greeting too.
func greeters(retries bool) replicatest.Config {
	config := small(rlog.Design{})
	config.Crashes, config.PowerFailures = 0, 0
	config.New = func(env *replicatest.Env) replicatest.Node {
		return &greeter{Node: rlog.Design{}.New(env), env: env, retries: retries}
	}
	return config
}

func TestCallOutsideFetchHasFaults(t *testing.T) {
	for steps, stalls := range map[string]bool{
		"learn b3":                   false,
		"learn b3 loses=b1":          false,
		"learn b3 loses=b2":          true,
		"learn b3; lose-response b3": true,
		"learn b3 delays=b2":         false,
		"learn b3 delays=b2; deliver-call b3 to=b2; lose-response b3": true,
		"learn b3 delays=b2; deliver-call b3 to=b2 loses=b2":          true,
	} {
		t.Run(steps, func(t *testing.T) {
			t.Setenv("MC_STEPS", "elect b2; "+steps+"; settle")
			config := greeters(false)
			expect(t, checkHere(t, config), stalls, "elect b2")
			passes(t, greeters(true))
			config.NoLateFetches = true
			passes(t, config)
		})
	}
}

func TestWalksLoseCalls(t *testing.T) {
	testtier.Long(t)
	config := greeters(false)
	config.Walks = 200
	output := fails(t, config, "comes from a random walk", "it must retry").output
	t.Setenv("MC_STEPS", regexp.MustCompile(`MC_STEPS='(.*)' go`).FindStringSubmatch(output)[1])
	fails(t, config, "comes from MC_STEPS")

	t.Setenv("MC_STEPS", "")
	config.NoLateFetches = true
	passes(t, config)
	config.New, config.NoLateFetches = greeters(true).New, false
	passes(t, config)
}

// introducer is a broker that greets b3 once when it starts. The broker b3 ignores Fetch events until it has a greeting.
type introducer struct {
	replicatest.Node
	waits bool
}

func (n *introducer) Handle(event replicatest.Event) {
	if e, ok := event.(replicatest.Request); ok && e.Message == (greeting{}) {
		n.waits = false
	} else if !n.waits || event != (replicatest.Fetch{}) {
		n.Node.Handle(event)
	}
}

func TestFirstCallsHaveFaults(t *testing.T) {
	testtier.Long(t)
	config := replicatest.Config{Bounds: replicatest.Bounds{Faults: 1}, New: func(env *replicatest.Env) replicatest.Node {
		if env.ID == 1 {
			env.Call(3, greeting{})
		}
		return &introducer{Node: rlog.Design{}.New(env), waits: env.ID == 3}
	}}
	if steps := replicatest.Search(config); !slices.Equal(steps, []string{"start loses=b3", "quiesce"}) {
		t.Errorf("the search finds %q", steps)
	}
	fails(t, config, "comes from a random walk", "MC_STEPS='min-isr 2; start loses=b3; settle")
	for steps, stalls := range map[string]bool{
		"settle":                          false,
		"start loses=b3; settle":          true,
		"start loses=b2; settle":          false,
		"start delays=b3; settle":         false,
		"tick b1; start loses=b3; settle": false,
	} {
		t.Setenv("MC_STEPS", steps)
		t.Chdir(t.TempDir())
		expect(t, checkHere(t, config), stalls)
	}
	config.NoLateFetches = true
	t.Setenv("MC_STEPS", "start loses=b3; settle")
	passes(t, config, "Not possible: start loses=b3")
}

// notifier is a leader that tells b2 of each write. The broker b2 panics if a record overtakes its notice.
type notifier struct {
	replicatest.Node
	env        *replicatest.Env
	isNotified bool
}

func (n *notifier) Handle(event replicatest.Event) {
	if e, ok := event.(replicatest.Request); ok && e.Message == (greeting{}) {
		n.isNotified = true
		return
	}
	n.Node.Handle(event)
	hasRecord := slices.ContainsFunc(n.State().Log, func(r replicatest.Record) bool { return r.Value == "r1" })
	if _, ok := event.(replicatest.Produce); ok && n.env.ID != 2 {
		n.env.Call(2, greeting{})
	} else if n.env.ID == 2 && hasRecord && !n.isNotified && n.State().Epoch == 0 {
		panic("no notice")
	}
}

func TestSearchLosesCalls(t *testing.T) {
	config := replicatest.Config{Bounds: replicatest.Bounds{Records: 1, Faults: 1}, New: func(env *replicatest.Env) replicatest.Node {
		if env.ID == replicatest.Controller {
			return rlog.Design{}.New(env)
		}
		return &notifier{Node: rlog.Design{}.New(env), env: env}
	}}
	if steps := replicatest.Search(config); !slices.Contains(steps, "produce b1 loses=b2") {
		t.Errorf("the search finds %q", steps)
	}
}
