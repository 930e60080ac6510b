package script

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"mc/model/kafka"
)

func (x *Player) isLeader(b int) bool { return x.Now().Brokers[b].Role == kafka.Leader }

// running refuses what a frozen process cannot do.
func running(x *Player, b uint8) error {
	if x.frozen.Has(int(b)) {
		return fmt.Errorf("%s is frozen; thaw it first", name(b))
	}
	return nil
}

// anyhow allows what happens to a broker whether it is frozen or not.
func anyhow(*Player, uint8) error { return nil }

// each is a command that is one action for each of the brokers it names.
func each(rule string, may func(*Player, uint8) error) func(*Player, args) error {
	return func(x *Player, a args) error {
		list, err := x.brokers(a, whose(a))
		if err != nil {
			return err
		}
		for _, b := range list {
			if err := may(x, b); err != nil {
				return err
			}
			if err := x.must(rule, b); err != nil {
				return err
			}
		}
		return nil
	}
}

// writeToDisk returns the command for a flush or a checkpoint. If a running broker has nothing
// to write, the command fails, but it remains a request, which can succeed with another timing.
func writeToDisk(rule string) func(*Player, args) error {
	return func(x *Player, a args) error {
		before := len(x.Taken)
		failure := each(rule, running)(x, a)
		list, err := x.brokers(a, whose(a))
		isStopped := func(b uint8) bool { return running(x, b) != nil }
		if failure == nil || err != nil || slices.ContainsFunc(list, isStopped) {
			return failure
		}
		for _, b := range list[min(len(x.Taken)-before, len(list)):] {
			x.reject(rule, b)
		}
		x.idleStep = x.Step
		return failure
	}
}

// whose is the key under which a command names its brokers.
func whose(a args) string {
	for _, key := range []string{"follower", "leader", "remove"} {
		if len(a[key]) > 0 {
			return key
		}
	}
	return "broker"
}

// pair is a command that is one action with two brokers.
func pair(rule string) func(*Player, args) error {
	return func(x *Player, a args) error {
		one, err := x.brokers(a, "broker")
		if err != nil {
			return err
		}
		other, err := x.brokers(a, "other")
		if err != nil {
			return err
		}
		return x.must(rule, one[0], other[0])
	}
}

func fetch(x *Player, a args) error {
	list, err := x.brokers(a, "follower")
	if err != nil {
		return err
	}
	rule := "Fetch"
	if a.on("early") {
		rule = "FetchEarly"
	}
	for _, f := range list {
		if err := x.mayFetch(f, a.on("parked")); err != nil {
			return err
		}
		if err := x.must(rule, f); err != nil {
			return err
		}
	}
	return nil
}

// mayFetch refuses fetches of, and at, frozen processes. A request that was
// parked at the leader when its sender was frozen is still answered, for as
// long as requests wait.
func (x *Player) mayFetch(f uint8, parked bool) error {
	if l := x.Now().Brokers[f].Leader.Index(); l >= 0 && x.frozen.Has(l) {
		return fmt.Errorf("its leader %s is frozen; thaw it first", name(uint8(l)))
	}
	if !parked || !x.frozen.Has(int(f)) {
		return running(x, f)
	}
	if since := x.time.now - x.time.silent[f]; x.time.runs && since > x.time.fetchWait {
		return fmt.Errorf("%s was paused %s ago, and a fetch waits at most %s, so its fetch is no longer parked", name(f), since, x.time.fetchWait)
	}
	return nil
}

func replicate(x *Player, a args) error {
	list, err := x.brokers(a, "follower")
	if err != nil {
		return err
	}
	rounds, err := a.number("rounds", 1)
	if err != nil {
		return err
	}
	for range rounds {
		for _, f := range list {
			if err := x.mayFetch(f, false); err != nil {
				return err
			}
			if err := x.must("Fetch", f); err != nil {
				return err
			}
			if err := x.must("Respond", f); err != nil {
				return err
			}
		}
	}
	return nil
}

func do(x *Player, a args) error {
	text, err := a.one("action", "")
	if err != nil {
		return err
	}
	action, ok := x.Named(text)
	if !ok {
		return x.doUnlisted(text)
	}
	rule := &x.Model.Rules[action.Rule]
	x.take(rule.Name, action.Args[:len(rule.Params)]...)
	return nil
}

// doUnlisted handles a text that names no enabled action. The text may only have omitted the elected broker.
func (x *Player) doUnlisted(text string) error {
	refused := &disabledAction{message: fmt.Sprintf("%q is not enabled; enabled actions: %s", text, few(x.Enabled(), 8)), text: strconv.Quote(text)}
	rule, arguments, _ := strings.Cut(text, " ")
	i, words := x.Model.Rule(rule), strings.Fields(arguments)
	if i < 0 {
		return errors.New(refused.message)
	}
	params := x.Model.Rules[i].Params
	if n := len(words); n == len(params)-1 && params[n].Name == kafka.Elected {
		params = params[:n]
	}
	if len(words) != len(params) {
		return errors.New(refused.message)
	}
	values := make([]uint8, len(params))
	for k, p := range params {
		v, ok := x.argument(p, words[k])
		if !ok || !slices.Contains(p.Values, v) {
			return errors.New(refused.message)
		}
		values[k] = v
	}
	err := x.must(rule, values...)
	if cause, ok := errors.AsType[*disabledAction](err); ok {
		refused.why, refused.absent = cause.why, cause.absent
		return refused
	}
	return err
}
