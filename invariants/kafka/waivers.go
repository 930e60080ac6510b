package kafka

// waivers lists the properties that stop applying after a storage fault or an unclean election.
var waivers = map[string]struct{ storage, unclean bool }{
	"ack-implies-copies":         {storage: true},
	"hw-within-maximal-isr":      {storage: true},
	"isr-recorded-sound":         {storage: true},
	"remote-leo-sound":           {storage: true},
	"remote-prefix-matches":      {storage: true},
	"hw-within-local-isr":        {storage: true, unclean: true},
	"hw-within-eligible":         {unclean: true},
	"leader-hw-behind-committed": {unclean: true}, // Only its second half is waived.
	"never-truncates-committed":  {unclean: true},
	"reader-misses-nothing":      {unclean: true},
	"reader-not-reset":           {unclean: true},
	"remote-matches-committed":   {unclean: true},
}

// storageFault names an event before s that can destroy stored records, or returns "".
func storageFault(s *State) string {
	switch {
	case s.Used.LossyCrashes > 0:
		return "a power failure"
	case s.Used.DiskReplacements > 0:
		return "a disk replacement"
	}
	return ""
}

// waiver returns the Waived function of a property. A search calls it in every state, so it must not allocate.
func (c *catalogue) waiver(name string) func(*State) string {
	after, ok := waivers[name]
	if !ok {
		return nil
	}
	return func(s *State) string {
		switch {
		case after.storage && s.Used.LossyCrashes > 0:
			return "after a power failure"
		case after.storage && s.Used.DiskReplacements > 0:
			return "after a disk replacement"
		case !after.unclean || !c.p.UncleanUsed(s):
			return ""
		case s.Used.UncleanElections|s.Used.AdminElections == 0:
			return "when unclean elections are unlimited"
		}
		return "after an unclean election"
	}
}
