package kafka

import (
	"slices"
	"unsafe"
)

// A divergentStep is a step that release c89cdd8 recorded and the model no longer
// takes. If the action is not enabled, actual equals recorded.
type divergentStep struct {
	*Protocol
	rule                     string
	enabled                  bool
	before, recorded, actual *State
}

func (d *divergentStep) is(rules ...string) bool { return slices.Contains(rules, d.rule) }

func (d *divergentStep) disabled(rules ...string) bool { return !d.enabled && d.is(rules...) }

// anyBroker reports whether differs is true of some broker.
func (d *divergentStep) anyBroker(differs func(recorded, actual *Broker) bool) bool {
	for b := range d.Brokers {
		if differs(&d.recorded.Brokers[b], &d.actual.Brokers[b]) {
			return true
		}
	}
	return false
}

func (d *divergentStep) hwDiffers() bool {
	return d.anyBroker(func(recorded, actual *Broker) bool { return actual.Role == Leader && recorded.HW != actual.HW })
}

func (d *divergentStep) extraRequest() bool {
	return d.anyBroker(func(recorded, actual *Broker) bool {
		return recorded.Request.Progress == Nothing && actual.Request.Progress != Nothing
	})
}

// hadRequest reports whether any AlterPartition request or response existed before the step.
func (d *divergentStep) hadRequest() bool {
	return d.before.Alter.Progress != Nothing ||
		slices.ContainsFunc(d.before.Brokers[:], func(b Broker) bool { return b.Request.Progress != Nothing })
}

// corrections lists the changes in behaviour since release c89cdd8. The first
// entry that explains a step applies.
var corrections = []struct {
	text     string
	explains func(d *divergentStep) bool
}{
	{"a broker removes epochs without records from its epoch cache on every restart", func(d *divergentStep) bool {
		return d.anyBroker(func(recorded, actual *Broker) bool { return actual.Down() && recorded.Cache != actual.Cache })
	}},
	{"a fetch response stays in flight across a leader epoch change in releases with KAFKA-18991", func(d *divergentStep) bool {
		return !d.DropStaleFetches && d.is("Learn", "LearnOlder") && d.anyBroker(func(recorded, actual *Broker) bool {
			return recorded.Response.Kind == NoResponse && actual.Response.Kind != NoResponse && actual.Response.Kind != CutToHW
		})
	}},
	{"an AlterPartition response is discarded if its sender has stopped", func(d *divergentStep) bool {
		return d.disabled("LoseAnswer", "StaleController") && d.before.Alter.Progress != Nothing ||
			d.is("Kill", "Stop", "LossyCrash", "PartialCrash", "AlterPartition") && d.anyBroker(func(recorded, actual *Broker) bool {
				return recorded.Request.Progress > Requested && actual.Request.Progress == Nothing
			})
	}},
	{"a broker resends a lost AlterPartition request unchanged until it receives a response", func(d *divergentStep) bool {
		return d.is("LoseAnswer", "Resend") && d.anyBroker(func(recorded, actual *Broker) bool { return recorded.Request != actual.Request })
	}},
	{"each broker can have its own AlterPartition request in flight", func(d *divergentStep) bool {
		return d.is("Fetch", "FetchEarly") && d.extraRequest() && d.hadRequest()
	}},
	{"a change of min.insync.replicas does not move the high watermark by itself", func(d *divergentStep) bool {
		return d.is("Learn", "LearnOlder") && d.hwDiffers() && slices.ContainsFunc(d.before.Brokers[:d.Brokers], func(b Broker) bool {
			return b.MinIsr != d.before.Controller.MinIsr
		}) && d.sameLagWindows()
	}},
	{"truncation does not lower the high watermark checkpoint on disk", func(d *divergentStep) bool {
		return d.anyBroker(func(recorded, actual *Broker) bool { return recorded.Checkpoint < actual.Checkpoint })
	}},
	{"a leader counts only the replicas of the assignment that it knows, and min ISR never exceeds their number", func(d *divergentStep) bool {
		return d.before.Controller.Removed != 0 && d.sameLagWindows() &&
			(d.hwDiffers() || d.extraRequest() || d.recorded.Controller.Elr != d.actual.Controller.Elr)
	}},
	{"a lag timeout resets the follower's catch-up time and does not move the high watermark", func(d *divergentStep) bool {
		return d.disabled("LagTimeout") || d.hwDiffers() && (d.is("LagTimeout") || !d.sameLagWindows())
	}},
	{"a follower outside the ISR that has never fetched does not hold back the high watermark", func(d *divergentStep) bool {
		return d.EligibleBrokerEpoch && d.anyBroker(func(recorded, actual *Broker) bool {
			return actual.HW > recorded.HW && slices.ContainsFunc(actual.Remotes[:], func(r Remote) bool { return r.CaughtUp && !r.End.Known() })
		})
	}},
	{"a reassignment completes only when all remaining replicas are in the ISR, and the removed replica can enter the ELR", func(d *divergentStep) bool {
		return d.is("RemoveReplica")
	}},
	{"the controller does not unfence a broker in controlled shutdown", func(d *divergentStep) bool {
		return d.disabled("Unfence") && d.before.Controller.ShuttingDown != 0
	}},
	{"a broker in controlled shutdown stops fetching and truncating when it leaves the ISR", func(d *divergentStep) bool {
		c := &d.before.Controller
		return d.is("Learn", "LearnOlder") && c.ShuttingDown&^c.Isr != 0 && d.anyBroker(func(recorded, actual *Broker) bool {
			return recorded.Log != actual.Log || recorded.Response.Kind != actual.Response.Kind
		})
	}},
	{"a restarted broker writes no checkpoint before its first metadata update", func(d *divergentStep) bool {
		return d.disabled("Checkpoint")
	}},
	{"Flush is enabled only if a power failure can lose unflushed records", func(d *divergentStep) bool {
		return d.disabled("Flush") && !d.impl().Tracks().FlushedOffset
	}},
}

// sameLagWindows reports whether both versions consider the same followers caught up.
func (d *divergentStep) sameLagWindows() bool {
	return !d.anyBroker(func(recorded, actual *Broker) bool {
		return !slices.EqualFunc(recorded.Remotes[:], actual.Remotes[:], func(a, b Remote) bool { return a.CaughtUp == b.CaughtUp })
	})
}

// propertyCorrections lists properties that release c89cdd8 stated differently.
var propertyCorrections = map[string]string{
	"never-truncates-committed": "never-truncates-committed applies only to members of the ISR and the ELR",
	"nobody-halts":              "nobody-halts applies to the step in which a broker halts",
}

func (p *Protocol) correction(rule string, before, recorded, actual *State) string {
	d := &divergentStep{Protocol: p, rule: rule, enabled: actual != nil, before: before, recorded: recorded, actual: actual}
	if !d.enabled {
		d.actual = recorded
	}
	for _, c := range corrections {
		if c.explains(d) {
			return c.text
		}
	}
	return ""
}

// laterCorrection implements profile.Profile.Correction for the traces of releases up to 6e0eee69.
func laterCorrection(before, recorded, actual unsafe.Pointer) string {
	for b := range MaxBrokers {
		was := &(*State)(before).Brokers[b]
		isNotLonger := was.Response.Kind == OutOfRange && was.Response.End >= was.Log.End
		if isNotLonger && (*State)(recorded).Brokers[b] != (*State)(actual).Brokers[b] {
			return "after OFFSET_OUT_OF_RANGE, a follower truncates or halts only if its log is longer than the leader's"
		}
	}
	return ""
}
