package refusal

import (
	"fmt"
	"math/bits"

	"mc/model"
	"mc/model/kafka"
)

// What is asked of leaders and of the ISR.
var _ = explain(map[string]reason{
	"Shrink":        noShrink,
	"ShrinkUnheard": noShrink,
	"ProposeShrink": noShrink,
	"LagTimeout":    noLagTimeout,
	"SendExpand": of(func(v *view, l int) string {
		if v.broker(l).Change.Kind != kafka.ExpandDecided {
			return name(l) + " has no unsent ISR expansion"
		}
		return asksAlready(v, l)
	}),
	"AlterPartition":       of(noProposal),
	"LateAlterPartition":   noLateProposal,
	"AlterPartitionAnswer": of(noDecision),
	"LoseAnswer": of(func(v *view, l int) string {
		if noProposal(v, l) != "" && noDecision(v, l) != "" {
			return fmt.Sprintf("%s has no AlterPartition request or response in flight", name(l))
		}
		return ""
	}),
	"Resend": of(func(v *view, l int) string {
		if v.p.StageOf(v.s, l) != kafka.Lost {
			return "no AlterPartition request from " + name(l) + " was lost"
		}
		return ""
	}),
	"RetriableError": of(func(v *view, l int) string {
		if v.p.OnError == kafka.ErrorRetries {
			return "the request is retried immediately, so the state does not change"
		}
		return noProposal(v, l)
	}),
	"StaleController": of(noProposal),
})

func noProposal(v *view, l int) string {
	if v.p.StageOf(v.s, l) == kafka.Requested {
		return ""
	}
	return "no AlterPartition request from " + name(l) + " is on its way to the controller"
}

func noLateProposal(v *view, _ model.Args) string {
	if !v.p.OneRequest && v.s.Alter.Progress == kafka.Requested {
		return ""
	}
	return "no stopped broker has an AlterPartition request in flight"
}

func noDecision(v *view, l int) string {
	if v.p.StageOf(v.s, l) == kafka.Answered {
		return ""
	}
	return "no AlterPartition response is in flight to " + name(l)
}

// asksAlready is why a leader may not send a request to the controller.
func asksAlready(v *view, l int) string {
	switch r := v.p.Request(v.s, l); {
	case r.Progress == kafka.Nothing:
		return ""
	case v.p.StageOf(v.s, l) == kafka.Nothing:
		return fmt.Sprintf("%s's AlterPartition request is still in flight", r.From)
	}
	return "the leader's previous request to the controller is still in flight"
}

// mayNotShrink is why a leader does not look at who lags.
func mayNotShrink(v *view, l int) string {
	lead, c := v.broker(l), &v.s.Controller
	switch {
	case v.p.IsrUpdate == kafka.ViaZooKeeper && lead.Version != c.Version:
		return fmt.Sprintf("%s has partition epoch %d, but ZooKeeper has %d", name(l), lead.Version.Int(), c.Version.Int())
	case v.p.IsrUpdate == kafka.ViaZooKeeper:
		return ""
	case lead.Change.Kind != kafka.NoChange:
		return fmt.Sprintf("a change is pending already (%s)", lead.Change)
	}
	return asksAlready(v, l)
}

func noShrink(v *view, a model.Args) string {
	l, lag := int(a[0]), kafka.Set(a[1])
	if why := leadsNot(v, l); why != "" {
		return why
	}
	lead := v.broker(l)
	who := lag &^ v.p.MayLag(v.s, l)
	if who.Has(l) {
		return v.nobodyWould("%s does not lag behind itself", name(l))
	}
	if who == 0 {
		v.absurd = lag.Len() > 1 // one after the other is what people think of
		return mayNotShrink(v, l)
	}
	f := bits.TrailingZeros8(uint8(who)) // the first that is to blame
	if !lead.Isr.Has(f) {
		v.absurd = lag.Len() > 1
		return fmt.Sprintf("%s is already outside the leader's ISR, which is %s", name(f), lead.Isr)
	}
	if why := mayNotShrink(v, l); why != "" {
		return why
	}
	v.absurd = lag.Len() > 1
	return fmt.Sprintf("%s has the leader's whole log, so it stays in sync even without fetching", name(f))
}

func noLagTimeout(v *view, a model.Args) string {
	l, f := int(a[0]), int(a[1])
	if why := leadsNot(v, l); why != "" {
		return why
	}
	switch lead := v.broker(l); {
	case l == f:
		return v.nobodyWould("%s does not lag behind itself", name(l))
	case lead.Isr.Has(f):
		return fmt.Sprintf("%s is in the ISR, so lagging causes an ISR shrink instead", name(f))
	case !lead.Remotes[f].CaughtUp:
		return fmt.Sprintf("%s has already exceeded replica.lag.time.max.ms", name(f))
	}
	return ""
}
