package refusal

import (
	"fmt"

	"mc/model"
	"mc/model/kafka"
)

// What is asked of processes, machines and their files.
var _ = explain(map[string]reason{
	"Kill":         of(isDown),
	"LossyCrash":   of(isDown),
	"PartialCrash": noPartialCrash,
	"ShutDown": of(func(v *view, b int) string {
		switch {
		case v.broker(b).Down():
			return name(b) + " is down"
		case v.s.Controller.ShuttingDown.Has(b):
			return name(b) + " is stopping already"
		case v.broker(b).Boot == kafka.Starting:
			return name(b) + " has not registered yet"
		}
		return ""
	}),
	"Stop": of(func(v *view, b int) string {
		switch c := &v.s.Controller; {
		case v.broker(b).Down():
			return name(b) + " is down"
		case !c.ShuttingDown.Has(b):
			return "the broker has not requested a controlled shutdown; use shut-down first"
		case c.Leader == kafka.NodeOf(b):
			return name(b) + " is still the leader in the controller's metadata"
		}
		return ""
	}),
	"Restart": of(func(v *view, b int) string {
		switch {
		case !v.broker(b).Down():
			return name(b) + " is still running"
		case v.p.RestartInSteps:
			return "in this configuration, starting, registering and unfencing are separate steps"
		case !v.p.RestartBeforeFence && !v.s.Controller.Fenced.Has(b):
			return "its session has not expired yet; fence it first, or set restart_before_fence"
		}
		return ""
	}),
	"Start": of(isRunning),
	"Register": of(func(v *view, b int) string {
		switch {
		case v.broker(b).Down():
			return name(b) + " is down"
		case v.broker(b).Boot != kafka.Starting:
			return name(b) + " has registered"
		case !v.s.Controller.Fenced.Has(b):
			return "its old session has not expired yet"
		}
		return ""
	}),
	"SwapLog": of(func(v *view, b int) string { return first(v, b, isDown, isOffline, appends) }),
	"Checkpoint": of(func(v *view, b int) string {
		return first(v, b, isDown, isOffline, func(v *view, b int) string {
			x := v.broker(b)
			if x.Role == kafka.Idle {
				return name(b) + " has not been told yet that it hosts the partition"
			}
			if x.Checkpoint == x.HW {
				return fmt.Sprintf("its high watermark, %d, is on disk already", x.HW)
			}
			return ""
		})
	}),
	"CheckpointStart": of(func(v *view, b int) string {
		return first(v, b, isDown, func(v *view, b int) string {
			if x := v.broker(b); x.StartOnDisk == x.Start {
				return fmt.Sprintf("log start offset %d is already checkpointed", x.Start)
			}
			return ""
		})
	}),
	"Flush": of(func(v *view, b int) string {
		return first(v, b, isDown, isOffline, func(v *view, b int) string {
			if x := v.broker(b); x.Flushed == x.Log.End {
				return "all of its log is flushed"
			}
			return ""
		})
	}),
	"CheckpointEarly": of(noEarlyCheckpoint),
	"LoadingCrash":    of(hasLoaded),
	"LoadFails":       of(hasLoaded),
	"HalfAppend": of(func(v *view, l int) string {
		return first(v, l, leadsNot, func(v *view, l int) string {
			if at := v.broker(l).HalfAt; at.Known() {
				return fmt.Sprintf("an append has failed already, at offset %d", at.Value())
			}
			return ""
		})
	}),
	"DirFails": of(func(v *view, b int) string {
		switch x := v.broker(b); {
		case x.Down():
			return name(b) + " is down"
		case x.Dir != kafka.DirWorks:
			return "the log directory has failed already"
		case x.Role == kafka.Idle:
			return name(b) + " does not know yet that it hosts the partition"
		}
		return ""
	}),
	"ReplaceDisk": func(*view, model.Args) string { return "" }, // Only the fault bound prevents a replacement.
	"LoseLogDir": of(func(v *view, b int) string {
		if x := v.broker(b); !x.Down() || !x.Clean {
			return name(b) + " has not shut down cleanly"
		}
		return ""
	}),
	"ReportDir": of(func(v *view, b int) string {
		switch x := v.broker(b); {
		case x.Dir != kafka.DirFailed:
			return "the broker has no unreported log directory failure"
		case x.Boot == kafka.Starting:
			return name(b) + " has not registered yet"
		}
		return ""
	}),
})

func noPartialCrash(v *view, a model.Args) string {
	b, keeps := int(a[0]), kafka.Offset(a[1])
	if why := isDown(v, b); why != "" {
		return why
	}
	x := v.broker(b)
	switch least := max(x.Flushed, v.p.KeptStart(x)); {
	case least+1 >= x.Log.End:
		return fmt.Sprintf("a partial loss needs two unflushed records, but the log is durable up to offset %d and ends at %d", least, x.Log.End)
	case keeps <= least:
		return v.nobodyWould("the log is flushed up to offset %d, and flushed records cannot be lost", least)
	case keeps >= x.Log.End:
		return v.nobodyWould("its log ends at %d: nothing would be lost", x.Log.End)
	}
	return ""
}

func noEarlyCheckpoint(v *view, b int) string {
	switch x := v.broker(b); {
	case !v.p.CheckpointDropsUnhosted:
		return "the checkpoint file keeps the entries of partitions that the broker does not host"
	case x.Down():
		return name(b) + " is down"
	case x.Role != kafka.Idle:
		return "the broker has already received its partition assignment"
	case x.Dir != kafka.DirWorks:
		return "its log directory has failed"
	case x.Checkpoint == 0:
		return "the checkpoint file has no entry for the partition"
	}
	return ""
}

func hasLoaded(v *view, b int) string {
	if !v.broker(b).Down() {
		return name(b) + " is running and has already loaded its logs"
	}
	return ""
}
