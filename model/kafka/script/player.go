package script

import (
	"fmt"
	"slices"
	"time"

	"mc/model"
	"mc/model/kafka"
	"mc/model/kafka/internal/catalog"
	"mc/model/kafka/internal/driver"
	"mc/model/schedule"
	"mc/model/transition"
)

// Language is how the Kafka model plays scripts.
func Language() schedule.Language[kafka.State] {
	l := schedule.Language[kafka.State]{Validate: validate, Fits: fits, Defaults: defaults, Play: play, Start: Start, Ask: Ask,
		WhyNot: whyNot, Drive: driver.Drive, Spell: spell}
	l.Starts = starts()
	for _, c := range commands {
		l.Commands = append(l.Commands, schedule.Word{Name: c.name, Usage: c.usage, Doc: c.description()})
	}
	for _, s := range sights {
		l.Sights = append(l.Sights, schedule.Word{Name: s.name, Usage: s.of.String(), Doc: s.doc})
	}
	return l
}

// Player carries out commands one by one.
type Player struct {
	*schedule.Session[kafka.State]
	p      *kafka.Protocol
	values model.Values // the constants of p, if known
	terms  []*term      // filled by checkTracked
	labels labels
	time   timing

	implied []string // see impliedActions
	isTrial bool     // refusals need no reason, which is slow to find
	acks    string   // the producer's setting, if the spec fixes it

	elects kafka.Node // the leader that the current command asks for, if any

	frozen kafka.Set // processes that are stopped, sockets and all
	held   kafka.Set // followers that fetch only when the script says so

	// What an await waits for, and whether it was seen: nothing more happens
	// on its own then.
	until func() bool
	seen  bool

	rejected []schedule.Request
	idleStep int // the last step that found nothing to write to disk

	// What became of the last command.
	outcome outcome
}

// outcome is what a command showed beyond the state.
type outcome struct {
	began   time.Duration
	taken   int // actions before it
	errored string
	refused error // why the command failed, if its step did not expect that
	offsets []string
	acked   map[string]time.Duration // waiting time of requests answered in it
}

// New starts a player on the model of protocol p. Its clock is nil unless the
// script has one.
func New(p *kafka.Protocol, m *model.Model[kafka.State], clock map[string]time.Duration) (*Player, error) {
	s, err := schedule.Begin(m)
	if err != nil {
		return nil, err
	}
	x := &Player{Session: s, p: p}
	x.labels.begin(m.Start, s.Start.Used.Records)
	return x, x.startClock(clock)
}

// play carries the script out, up to the first step that fails.
func play(m *model.Model[kafka.State], v model.Values, sc schedule.Script) (*schedule.Run[kafka.State], error) {
	// A script may depend on a second half that never happens, so both readings are
	// tried. An exported trace lists all its actions, so the literal one comes first.
	readings := [][]string{impliedActions(v, sc), nil}
	if readings[0] == nil {
		return playWith(m, v, sc, nil)
	}
	if !slices.ContainsFunc(sc.Steps, ownCommand) {
		slices.Reverse(readings)
	}
	run, err := playWith(m, v, sc, readings[0])
	if err == nil && !isComplete(run) {
		if other, err := playWith(m, v, sc, readings[1]); err == nil && isComplete(other) {
			return other, nil
		}
	}
	return run, err
}

func isComplete(run *schedule.Run[kafka.State]) bool { return run.Failure == nil && run.Skipped == nil }

func newPlayer(m *model.Model[kafka.State], v model.Values, sc schedule.Script, implied []string) (*Player, error) {
	p, err := kafka.NewProtocol(v)
	if err != nil {
		return nil, err
	}
	x, err := New(p, m, sc.Clock)
	if err != nil {
		return nil, err
	}
	x.implied, x.values = implied, v
	if acks := catalog.Named("acks").Constant(); acks.Text(v["acks"]) != "any" {
		x.acks = acks.Text(v["acks"])
	}
	return x, nil
}

func playWith(m *model.Model[kafka.State], v model.Values, sc schedule.Script, implied []string) (*schedule.Run[kafka.State], error) {
	x, err := newPlayer(m, v, sc, implied)
	if err != nil {
		return nil, err
	}
	run := &schedule.Run[kafka.State]{Start: x.Start, Clocked: sc.Clock != nil}
	for i, step := range sc.Steps {
		x.Step = i + 1
		failure := x.play(step)
		if failure == nil {
			continue
		}
		if !step.Optional {
			if x.outcome.refused != nil {
				failure.Reason = (&repair{failed: x, values: v, script: sc}).explain()
			}
			run.Failure = failure
			break
		}
		run.Skipped = append(run.Skipped, *failure)
	}
	run.Taken, run.Labels, run.Rejected = x.Taken, x.labels.byName(), x.rejected
	return run, nil
}

// play carries out one step and looks for what it expects.
func (x *Player) play(step schedule.Step) *schedule.Failure {
	f := &schedule.Failure{Step: x.Step, Command: step.Command.String()}
	f.Rule, f.HasNoEvent = x.ruleOf(step.Command)
	if f.Reason = x.carryOut(step); f.Reason != "" {
		f.HasNoEvent = f.HasNoEvent || x.idleStep == x.Step
		return f
	}
	for _, w := range step.Expect {
		if w.Key == "refused" {
			continue // carryOut has seen to it
		}
		want, seen, err := x.look(w)
		switch {
		case err != nil:
			f.Reason = err.Error()
			return f
		case want != seen:
			f.Misses = append(f.Misses, schedule.Miss{Name: w.Name(), Want: want, Seen: seen})
		}
	}
	if len(f.Misses) > 0 {
		return f
	}
	return nil
}

// ruleOf returns the main action of a command, and reports whether the command asks only for steps of the protocol.
func (x *Player) ruleOf(c schedule.Command) (rule string, hasNoEvent bool) {
	command, ok := find(meant(c).Name)
	if !ok {
		return "", false
	}
	if rule = command.action; command.name == "do" {
		rule, _ = actionOf(c)
	}
	i, events := x.Model.Rule(rule), transition.Of(x.Model).Profile().Environment.Events
	return rule, i < 0 || !x.Model.Rules[i].Fault && !slices.Contains(events, rule)
}

// reject records a request that has got an error.
func (x *Player) reject(rule string, args ...uint8) {
	if a, ok := x.action(rule, args); ok {
		x.rejected = append(x.rejected, schedule.Request{Action: a, After: len(x.Taken)})
	}
}

// carryOut takes the step's command. It says what is wrong if that is refused,
// or its client gets an error, and the step does not expect it.
func (x *Player) carryOut(step schedule.Step) (wrong string) {
	err := x.Do(step.Command)
	x.remark(step.Note)
	x.takeImplied()
	refusal := wanted(step.Expect, "refused")
	switch {
	case refusal != nil:
		return x.refusedAs(refusal, err)
	case err == nil && x.outcome.errored != "" && !step.Optional && wanted(step.Expect, "error") == nil:
		err = clientError(x.outcome.errored)
	}
	if x.outcome.refused = err; err != nil {
		return err.Error()
	}
	return ""
}

// clientError is an error that a producer or a consumer receives.
type clientError string

func (e clientError) Error() string {
	return "the client received " + string(e) + ", which the step does not expect"
}

func wanted(wants []schedule.Want, key string) *schedule.Want {
	for i := range wants {
		if wants[i].Key == key {
			return &wants[i]
		}
	}
	return nil
}

// Do carries out one command. Its error says why it could not.
func (x *Player) Do(c schedule.Command) error {
	x.outcome = outcome{began: x.time.now, taken: len(x.Taken)}
	c = unwrapped(c)
	command, ok := find(c.Name)
	if !ok {
		return fmt.Errorf("script: there is no command %q%s", c.Name, model.DidYouMean(c.Name, commandNames()))
	}
	a, err := command.read(c)
	if err != nil {
		return err
	}
	if len(a[electsKey]) > 0 {
		return x.runElecting(command, a)
	}
	return command.run(x, a)
}

// Refusal is the error that the client of the last command got, or "".
func (x *Player) Refusal() string { return x.outcome.errored }

// take takes an action and lets the clock see it.
func (x *Player) take(rule string, args ...uint8) bool {
	a, ok := x.action(rule, args)
	before := *x.Now()
	if !ok || x.seen || !x.Take(a) {
		return false
	}
	x.observe(&before, rule, args)
	x.seen = x.until != nil && x.until()
	return true
}

// action names an action; it reports false if the model is without that rule. Whom a step
// elects a script need not say: with next_leader: any it is the first who may be.
func (x *Player) action(rule string, args []uint8) (a model.Action, ok bool) {
	i := x.Model.Rule(rule)
	if i < 0 {
		return a, false
	}
	a.Rule = uint16(i)
	n := copy(a.Args[:], args)
	if rest := x.Model.Rules[i].Params[n:]; len(rest) == 1 && rest[0].Name == kafka.Elected {
		if a.Args[n] = uint8(x.elects); x.elects != 0 && x.Could(a) {
			return a, true
		}
		for _, a.Args[n] = range rest[0].Values {
			if _, enabled := x.Model.Successor(x.Now(), a); enabled {
				break
			}
		}
	}
	return a, true
}

// must takes an action, or says what is enabled instead.
func (x *Player) must(rule string, args ...uint8) error {
	if x.take(rule, args...) {
		return nil
	}
	return x.refuse(rule, args...)
}

// remark adds words to the story of the last action that the current command
// took, or of the one before it.
func (x *Player) remark(words string) {
	if n := len(x.Taken); n > 0 && words != "" {
		x.Taken[n-1].Words = append(x.Taken[n-1].Words, words)
	}
}
