package modestest

// This file lists the columns of the table, and the commands that each of them runs.

import (
	"path/filepath"
	"strings"

	"mc/explorer"
	"mc/internal/report/judge"
)

// A mode is a column of the table.
type mode struct {
	name    string
	command command
	flags   string
	words   []string // a refusal that the mode causes contains one of these
	special bool     // the mode may refuse every TLA+ specification
	lacks   []string // the modifiers and failures that the mode may refuse
	ballast string   // the states that make the search move to disk
	slow    bool     // the quick tier runs fewer of the mode's cells
	run     func(s *session, flags string) result
}

const walks = "8"

func modes() (list []*mode) {
	effects := []string{"effect", "exit"}
	lacks := map[string][]string{explorer.Guided: {"view", "effect", "exit", "liveness"}}
	for _, search := range explorer.Searches() {
		for i, store := range explorer.Stores() {
			list = append(list, &mode{name: search.Name + " " + store.Name, command: check, run: runCheck,
				flags: "--search " + search.Name + " --store " + store.Name, words: []string{search.Name, store.Name},
				special: i > 0, lacks: lacks[search.Name]})
			if m := list[len(list)-1]; search.Stores && !store.Whole {
				m.special, m.lacks = false, effects
			}
		}
	}
	disk, shards := []string{"--dir", "directory"}, []string{"distributed", "shard"}
	unsharded := []string{"effect", "exit", "liveness", "postcondition"}
	return append(list,
		&mode{name: "disk in memory", command: check, words: disk, lacks: effects, run: runOnDisk},
		&mode{name: "disk spilled", command: check, flags: "--memory 100KiB --workers 2", words: disk, lacks: effects, slow: true, run: runOnDisk,
			ballast: `pick' \in 1..4200 /\ UNCHANGED load`},
		&mode{name: "disk hashed", command: check, flags: "--memory 200KiB --workers 2", words: disk, lacks: effects, slow: true, run: runOnDisk,
			ballast: `pick' \in 1..30 /\ load' = [i \in 1..3000 |-> pick']`},
		&mode{name: "disk resumed", command: check, words: disk, lacks: effects, run: runResumed},
		&mode{name: "shard tasks", command: shardTasks, words: shards, lacks: unsharded, slow: true, run: runShards},
		&mode{name: "shard inline", command: shardInline, words: shards, lacks: unsharded, run: runShards},
		&mode{name: "simulate", command: simulate, flags: "--depth 30", run: runSimulation},
		&mode{name: "simulate action first", command: simulate, flags: "--depth 30 --action-first", run: runSimulation},
		&mode{name: "tlc", command: tlcSearch, run: runTLC},
		&mode{name: "tlc dfid", command: tlcSearch, flags: endlessDFID, run: runTLC},
		&mode{name: "tlc deque", command: tlcSearch, flags: "-Dtlc2.tool.queue.IStateQueue=StateDeque", words: []string{explorer.DepthFirst}, run: runTLC},
		&mode{name: "tlc simulate", command: tlcSimulate, flags: "-seed 1 -depth 30", lacks: []string{"initial predicate"}, run: runTLC},
		&mode{name: "library", command: library, run: runLibrary},
		&mode{name: "library walks", command: libraryWalks, run: runLibraryWalks},
		&mode{name: "mctest", command: library, slow: true, run: runGoTest},
	)
}

func runCheck(s *session, flags string) result {
	return s.readCheck(s.mc("check --json --no-cache "+flags, s.module))
}

func runOnDisk(s *session, flags string) result {
	return s.readCheck(s.mc("check --json --no-cache "+flags, s.module, "--dir", s.runDir()))
}

// runResumed stops a search after its first steps, and resumes it.
func runResumed(s *session, flags string) result {
	first := runOnDisk(s, flags+" --max-depth 1")
	if !first.saved {
		return first
	}
	return runOnDisk(s, flags+" --resume")
}

func runShards(s *session, flags string) result {
	if o := s.mc("shard init "+flags, s.module, "--run", s.runDir()); o.code != judge.OK {
		return s.readError(o)
	}
	next := "shard next -q"
	if s.mode.command == shardTasks {
		next += " --inline 0"
	}
	for {
		o := s.mc(next, "--run", s.runDir())
		if o.code != judge.OK {
			return s.readError(o)
		} else if o.stdout == "" {
			return s.readCheck(s.mc("shard show --json", "--run", s.runDir()))
		}
		for line := range strings.Lines(o.stdout) {
			words := strings.Fields(line)
			if o := s.mc("shard do "+words[len(words)-1], "--run", s.runDir()); o.code != judge.OK {
				return s.readError(o)
			}
		}
	}
}

func runSimulation(s *session, flags string) result {
	count := walks
	if s.IsInfinite() {
		count = "1000000000000"
	}
	return s.readSimulation(s.mc("simulate --json --walks "+count+" "+flags, s.module))
}

func runTLC(s *session, flags string) result {
	return s.readTLC(s.mc("tlc "+s.tlcFlags(flags), s.module))
}

// tlcFlags limits the walks of a simulation that nothing else stops.
func (c cell) tlcFlags(flags string) string {
	switch {
	case c.mode.command != tlcSimulate:
		return flags
	case c.IsInfinite():
		return "-simulate " + flags
	}
	return "-simulate num=" + walks + " " + flags
}

func (s *session) runDir() string { return filepath.Join(filepath.Dir(s.module), "run") }
