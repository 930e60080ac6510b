package registry

// A Method is a way to search.
type Method int

// The methods. Only Ordinary, FairCycles and AnyTiming can both prove and refute a property.
const (
	Ordinary         Method = iota // visits every state, in the order that the options name
	Coarse                         // searches the coarse model, which can show only that invariants hold
	Restricted                     // tries only some traces; see package restrict
	FairCycles                     // decides liveness properties; see package faircycle
	AfterReplication               // is FairCycles after every record is written and replicated
	AfterActions                   // is FairCycles after the job's Prefix
	AfterLastFault                 // is AfterActions without further faults
	AnyTiming                      // tries the runs that the job's Schedule allows; see package timing
)

// Shortest reports whether the job finds shortest traces.
func (j Job) Shortest() bool { return j.Method == Ordinary && j.Options.Shortest() }
