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
			return "the fault bound session_expirations does not allow two more session expiries"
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
		if int(a[0]) == v.p.ControllerMinIsr(&v.s.Controller) && !v.p.SameMinIsr {
			return v.nobodyWould("min.insync.replicas is %d already", a[0])
		}
		return ""
	},
	"Reassign": func(v *view, a model.Args) string { return noReassignment(v, kafka.ReassignTarget("Reassign", a)) },
	"ReassignOrdered": func(v *view, a model.Args) string {
		to := kafka.ReassignTarget("ReassignOrdered", a)
		switch _, args := kafka.ReassignAction(to); {
		case !v.p.AnyReassignment || v.p.AnyLeader:
			return "an ordered target requires reassignment_requests=any and next_leader=in-order"
		case to.Ascending():
			return v.nobodyWould("the target is in ascending order; use Reassign")
		case args[1] != a[1]:
			return v.nobodyWould("the target lists %s twice", to[0])
		}
		return noReassignment(v, to)
	},
	"ElectUnclean": func(v *view, _ model.Args) string {
		switch c := &v.s.Controller; {
		case c.Leader != kafka.Nobody:
			return fmt.Sprintf("the partition already has leader %s (ELECTION_NOT_NEEDED)", c.Leader)
		case v.p.Active(c) == 0:
			return "every replica is fenced, shutting down or offline (ELIGIBLE_LEADERS_NOT_AVAILABLE)"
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

func noReassignment(v *view, to kafka.ReplicaList) string {
	c := v.s.Controller
	next := v.p.Retarget(c, to)
	switch dropped := next.Removed &^ c.Removed; {
	case underway(v) && !v.p.AnyReassignment:
		return "a reassignment is in progress; cancel it first, or set reassignment_requests=any"
	case to.Len() == 0:
		return v.nobodyWould("the target needs at least one replica")
	case next == c && underway(v):
		return v.nobodyWould("this target does not change the reassignment in progress")
	case next == c:
		return v.nobodyWould("the partition already has these replicas")
	case dropped != 0 && c.Isr.Subset(dropped):
		return "the ISR would become empty"
	}
	return ""
}

func noCompletion(v *view) string {
	c := &v.s.Controller
	switch {
	case !underway(v):
		return "no reassignment is in progress"
	case v.p.MovedBy == kafka.KRaftController:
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
