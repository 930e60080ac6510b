package refusal

import (
	"fmt"

	"mc/model"
	"mc/model/kafka"
)

// What is asked of the controller.
var _ = explain(map[string]reason{
	"Fence": of(isFenced),
	"FenceTogether": func(v *view, a model.Args) string {
		switch x, y := int(a[0]), int(a[1]); {
		case x == y:
			return v.nobodyWould("the two brokers must be different")
		case v.p.FenceOneAtATime:
			return "the controller handles one session expiry at a time"
		case first(v, x, isFenced) != "":
			return isFenced(v, x)
		case first(v, y, isFenced) != "":
			return isFenced(v, y)
		case v.p.SessionsLeft(v.s) < 2:
			return "the fault bound fences does not allow two more session expiries"
		}
		return ""
	},
	"Unfence": of(noHeartbeat),
	"Elect":   of(notElectable),
	"Depose": of(func(v *view, b int) string {
		if d := v.s.Controller.Decided; d.Leader != kafka.Nobody {
			return fmt.Sprintf("a deposed controller already has a pending write that elects %s", d.Leader)
		}
		return notElectable(v, b)
	}),
	"DeposedWrites": func(v *view, _ model.Args) string {
		if v.s.Controller.Decided.Leader == kafka.Nobody {
			return "no deposed controller has a pending write"
		}
		return ""
	},
	"RemoveReplica": of(noRemoval),
	"ChangeMinIsr": func(v *view, a model.Args) string {
		if int(a[0]) == v.p.ControllerMinIsr(&v.s.Controller) {
			return v.nobodyWould("min.insync.replicas is %d already", a[0])
		}
		return ""
	},
	"Reassign": func(v *view, a model.Args) string {
		if underway(v) {
			return "a reassignment is in progress; cancel it first"
		}
		if kafka.Set(a[0]) == v.p.Replicas(&v.s.Controller) {
			return v.nobodyWould("the partition already has these replicas")
		}
		return ""
	},
	"CompleteReassignment": func(v *view, _ model.Args) string { return noCompletion(v) },
	"CancelReassignment":   func(v *view, _ model.Args) string { return noCancellation(v) },
	"StopReplica": of(func(v *view, b int) string {
		if !v.broker(b).StopReplica.Known() {
			return "no StopReplica request to this broker is in flight"
		}
		return ""
	}),
})

func isFenced(v *view, b int) string {
	if v.s.Controller.Fenced.Has(b) {
		return name(b) + " is fenced already"
	}
	return ""
}

func noHeartbeat(v *view, b int) string {
	c, x := &v.s.Controller, v.broker(b)
	switch {
	case x.Down():
		return name(b) + " is down"
	case !c.Fenced.Has(b):
		return name(b) + " is not fenced"
	case x.Boot == kafka.Starting:
		return name(b) + " has not registered yet"
	case v.p.ToldToStop(c, b):
		return "the controller has approved the broker's controlled shutdown"
	}
	return ""
}

func notElectable(v *view, b int) string {
	c := &v.s.Controller
	switch {
	case c.Leader == kafka.NodeOf(b):
		return name(b) + " is the leader"
	case c.Removed.Has(b):
		return name(b) + " is not a replica"
	case c.Fenced.Has(b):
		return name(b) + " is fenced"
	case c.ShuttingDown.Has(b):
		return name(b) + " is stopping"
	case c.Offline.Has(b):
		return "the replica of " + name(b) + " is offline"
	case !c.Isr.Has(b):
		return fmt.Sprintf("%s is not in the ISR %s", name(b), c.Isr)
	}
	return ""
}

func noRemoval(v *view, b int) string {
	c := &v.s.Controller
	stay := v.p.Replicas(c) &^ kafka.Of(b)
	switch {
	case v.p.Reassigns:
		return "in this configuration, only a reassignment removes replicas"
	case c.Removed.Has(b):
		return name(b) + " has already been removed from the assignment"
	case stay == 0:
		return name(b) + " is the last replica"
	case !stay.Subset(c.Isr):
		return fmt.Sprintf("the remaining replicas %s are not all in the ISR %s", stay, c.Isr)
	}
	return ""
}

func underway(v *view) bool { return v.s.Controller.Adding|v.s.Controller.Removing != 0 }

func noCompletion(v *view) string {
	c := &v.s.Controller
	switch {
	case !underway(v):
		return "no reassignment is in progress"
	case v.p.MovedBy == kafka.ByKRaft:
		return "KRaft completes a reassignment as soon as it can, without a separate step"
	case !v.p.Staying(c).Subset(c.Isr):
		return fmt.Sprintf("the remaining replicas %s are not all in the ISR %s", v.p.Staying(c), c.Isr)
	}
	return ""
}

func noCancellation(v *view) string {
	switch c := &v.s.Controller; {
	case !underway(v):
		return "no reassignment is in progress"
	case c.Isr&^c.Adding == 0:
		return "the ISR would become empty"
	}
	return ""
}
