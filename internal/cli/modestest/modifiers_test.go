package modestest

// This file lists the modifiers, which the table crosses with its rows and columns.

import (
	"fmt"
	"testing"
	"time"

	"mc/explorer"
)

// A command is a family of modes that share their flags.
type command int

const (
	check command = iota
	shardTasks
	shardInline
	simulate
	tlcSearch
	tlcSimulate
	library
	libraryWalks
)

// flags holds the arguments of a modifier for each command that has the modifier.
type flags map[command]string

var everywhere = flags{check: "", shardTasks: "", shardInline: "", simulate: "", tlcSearch: "", tlcSimulate: "", library: "", libraryWalks: ""}

type modifier struct {
	name   string
	config string
	flags  flags
	words  []string // a refusal that the modifier causes contains one of these

	stops bool          // the modifier is a reason for stopping
	pause time.Duration // the time limit, which the test lets pass at the pauseMarker
}

func searches(args string) flags { return flags{check: args, shardTasks: args, shardInline: args} }

func (f flags) and(args string, commands ...command) flags {
	for _, c := range commands {
		f[c] = args
	}
	return f
}

var features = []*modifier{
	{name: "symmetry", config: "SYMMETRY Symmetry\n", flags: everywhere, words: []string{"SYMMETRY"}},
	{name: "view", config: "VIEW View\n", flags: everywhere, words: []string{"VIEW"}},
	{name: "constraint", config: "CONSTRAINT Constraint\n", flags: everywhere},
	{name: "effect", config: "CONSTRAINT Effect\n", flags: everywhere, words: []string{"TLCGet"}},
	{name: "continue", config: "INVARIANT " + decoy + "\n", words: []string{"--continue"},
		flags: searches("--continue").and("--continue", library, libraryWalks).and("--keep-going", simulate).and("-continue", tlcSearch, tlcSimulate)},
	{name: "goal", flags: searches("--goal n=1").and("--goal n=1", simulate), words: []string{"--goal"}},
}

// limits holds the modifier for each of the explorer's reasons for stopping.
var limits = map[explorer.ReasonKind]*modifier{
	// This depth is just enough for every failure.
	explorer.MaxDepth:  {name: "max-depth", flags: searches("--max-depth 5").and("--max-depth 5", library).and("-dfid 5", tlcSearch)},
	explorer.MaxStates: {name: "max-states", flags: searches("--max-states 12").and("--max-states 12", library)},
	explorer.Timeout: {name: "timeout", pause: 50 * time.Millisecond,
		flags: flags{check: "--timeout 50ms", shardInline: "--timeout 50ms", simulate: "--timeout 50ms"}},
	explorer.Memory:      {name: "memory", flags: flags{}.and("--memory 256KiB", check, simulate).and("-Xmx256k", tlcSearch, tlcSimulate)},
	explorer.Interrupted: {name: "interrupt", flags: flags{}.and("", check, shardInline, simulate, tlcSearch, tlcSimulate)},
	// A test cannot exhaust the system's memory without harm to the other cells.
	explorer.SystemMemory: {name: "system memory"},
	// All cells share the size of the table, so TestFullValueTable in internal/cli covers this reason.
	explorer.ValueTable: {name: "value table"},
}

func stopAfter(limit time.Duration) *modifier {
	flag := fmt.Sprintf("-Dtlc2.TLC.stopAfter=%d", limit/time.Second)
	return &modifier{name: "stopAfter", stops: true, pause: limit, flags: flags{}.and(flag, tlcSearch, tlcSimulate)}
}

// stops returns every reason for stopping: those of the explorer, and those that TLC adds.
func stops(t *testing.T) []*modifier {
	list := []*modifier{
		stopAfter(time.Second),
		{name: "exit", flags: everywhere, words: []string{"TLCSet"}},
	}
	unknown := explorer.Reason{}.String()
	for kind := explorer.ReasonKind(1); (explorer.Reason{Kind: kind}).String() != unknown; kind++ {
		if limits[kind] == nil {
			t.Fatalf("add a modifier for the reason %q to limits", explorer.Reason{Kind: kind})
		}
		list = append(list, limits[kind])
	}
	for _, m := range list {
		m.stops = true
	}
	return list
}

// combinations returns the sets of at most size modifiers with at most one reason for stopping.
func combinations(t *testing.T, size int) [][]*modifier {
	sets := [][]*modifier{nil}
	extend := func(sets [][]*modifier, m *modifier) (longer [][]*modifier) {
		for _, set := range sets {
			if len(set) < size {
				longer = append(longer, append(set[:len(set):len(set)], m))
			}
		}
		return longer
	}
	for _, m := range features {
		sets = append(sets, extend(sets, m)...)
	}
	unlimited := sets
	for _, m := range stops(t) {
		sets = append(sets, extend(unlimited, m)...)
	}
	return sets
}
