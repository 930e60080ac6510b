package tla_test

// These tests check public specifications, which are not part of this repository.

import (
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"mc/explorer"
	"mc/internal/tla"
	"mc/internal/tla/compilertest"
	"mc/model"
	"mc/traces"
)

// corpusRow is a model with TLC's result.
type corpusRow struct {
	ID, Repo, Module string
	Cfg              string // the path of a published configuration
	Config           string // or else the text of one
	Tier             int
	Result           string // ok, safety, liveness, deadlock or error
	Distinct         uint64
	Depth            int
	TraceStates      int `json:"trace_states"`
	Violated         string
}

func corpusDir(t testing.TB) string {
	dir := os.Getenv("MC_TLA_CORPUS")
	if dir == "" {
		t.Skip("set MC_TLA_CORPUS to a directory of OWNER/REPO checkouts")
	}
	return dir
}

func readJSON[T any](t testing.TB, path string) (value T) {
	if err := json.Unmarshal(must(os.ReadFile(path)), &value); err != nil {
		t.Fatal(err)
	}
	return value
}

func TestCorpus(t *testing.T) {
	root := corpusDir(t)
	for _, name := range []string{"kafka", "examples"} {
		for _, row := range readJSON[struct{ Rows []corpusRow }](t, "testdata/corpus/"+name+".json").Rows {
			t.Run(fmt.Sprintf("%s/tier%d/%s", name, row.Tier, row.ID), func(t *testing.T) {
				checkRow(t, row, filepath.Join(root, row.Repo, row.Module), row.options(t, root))
			})
		}
	}
}

var auditedStates = flag.Int("audited", 100, "the number of states of each model that TestCorpusAudit compares")

func TestCorpusAudit(t *testing.T) {
	root, total, audited, others := corpusDir(t), compilertest.Counts{}, 0, 0
	for _, name := range []string{"kafka", "examples"} {
		for _, row := range readJSON[struct{ Rows []corpusRow }](t, "testdata/corpus/"+name+".json").Rows {
			t.Run(name+"/"+row.ID, func(t *testing.T) {
				spec, err := tla.Load(filepath.Join(root, row.Repo, row.Module), row.options(t, root))
				if e, ok := errors.AsType[*tla.Error](err); ok && e.Kind == tla.Unsupported && row.Tier == 4 || err == nil && spec.System().NewRecoder == nil {
					others++
					t.Skip("mc never compiles this model")
				} else if err != nil {
					t.Fatal(err)
				}
				counts, err := compilertest.Audit(spec.System(), *auditedStates)
				if total.Add(counts); err != nil {
					t.Error(err)
				}
				audited++
				t.Logf("%+v", counts)
			})
		}
	}
	t.Logf("%d models were audited, and mc never compiles %d others: %+v", audited, others, total)
}

func (row corpusRow) options(t testing.TB, root string) tla.Options {
	if row.Cfg == "" {
		return tla.Options{Config: strings.TrimSuffix(writeSpec(t, "Row", "", row.Config), ".tla") + ".cfg"}
	}
	return tla.Options{Config: filepath.Join(root, row.Repo, row.Cfg)}
}

// BenchmarkCorpus checks the models with more than 10,000 states. The flag -cpu sets the workers.
func BenchmarkCorpus(b *testing.B) {
	root := corpusDir(b)
	for _, name := range []string{"kafka", "examples"} {
		for _, row := range readJSON[struct{ Rows []corpusRow }](b, "testdata/corpus/"+name+".json").Rows {
			if row.Distinct <= 10_000 || row.Tier == 4 {
				continue
			}
			b.Run(row.ID, func(b *testing.B) {
				for b.Loop() {
					spec := must(tla.Load(filepath.Join(root, row.Repo, row.Module), row.options(b, root)))
					options := optionsFor(spec, runtime.GOMAXPROCS(0))
					options.MaxStates = 0
					must(explorer.CheckSystem(b.Context(), spec.System(), options))
				}
			})
		}
	}
}

var corpusModes = flag.String("modes", "default,off", "how the corpus tests compile: a list of default, off, always and faults")

// checkRow compares the results of one worker and of two with the row.
func checkRow(t *testing.T, row corpusRow, module string, o tla.Options) {
	for mode := range strings.SplitSeq(*corpusModes, ",") {
		o.NoCompile, o.LikeTLC = mode == "off", true // The counts are those of TLC, which keeps every permutation.
		checkRowIn(t, mode, row, module, o)
	}
}

func checkRowIn(t *testing.T, mode string, row corpusRow, module string, o tla.Options) {
	for workers := 1; workers <= 2; workers++ {
		spec, err := tla.Load(module, o)
		if e, ok := errors.AsType[*tla.Error](err); ok && e.Kind == tla.Unsupported && row.Tier == 4 {
			return
		}
		if err != nil {
			t.Fatal(err)
		}
		options := optionsFor(spec, workers)
		options.MaxStates = 0
		sys := spec.System()
		switch mode {
		case "always":
			sys = compilertest.Compiled(sys, 100)
		case "faults":
			sys = compilertest.WithFaults(sys, uint64(workers), new(compilertest.Switches))
		}
		r, err := explorer.CheckSystem(t.Context(), sys, options)
		if err != nil {
			if !errors.As(err, new(*tla.Error)) || row.Result != "error" {
				t.Fatal(err)
			}
			continue
		}
		got := corpusRow{Result: "ok", Distinct: r.States.Distinct, Depth: r.States.Depth}
		if r.Verdict == model.Inconclusive {
			got.Result = "inconclusive"
		}
		if r.Verdict == model.Violated {
			f := record(t, spec, r)
			got = corpusRow{Result: "safety", TraceStates: f.States(), Violated: f.Property.Name}
			if f.Loop != nil {
				got.Result = "liveness"
			} else if f.Property.Name == model.DeadlockName {
				got.Result = "deadlock"
			}
			if _, err := traces.ReplaySystem(spec.System(), f); err != nil {
				t.Errorf("replay: %v", err)
			}
		}
		if got.Result != row.Result || got.Distinct != row.Distinct || differs(got.Depth, row.Depth) ||
			differs(got.TraceStates, row.TraceStates) || differs(got.Violated, row.Violated) {
			t.Errorf("%s, %d workers: got %+v, want %s with %d states, depth %d, trace length %d",
				mode, workers, got, row.Result, row.Distinct, row.Depth, row.TraceStates)
		}
	}
}

// differs reports whether a value differs from the wanted one, if that is known.
func differs[T comparable](got, want T) bool {
	var unknown T
	return want != unknown && got != want
}

// These definitions complete the modules of hachikuji/kafka-specification, which have no
// configurations. Its TypeOk and LeaderInIsr are false or ill-typed as published.
const (
	replicationDefinitions = `
Symmetry == Permutations(Replicas)
LeaderInIsrIntended == quorumState.leader = None \/ LeaderInIsr
TypeOkIntended ==
  /\ LeaderEpochSeq!TypeOk /\ RecordSeq!TypeOk
  /\ replicaState \in [Replicas -> ReplicaState]
  /\ {quorumState} \cup leaderAndIsrRequests \subseteq QuorumState
  /\ \A r \in Replicas : \A o \in 0 .. LogSize - 1 :
       IF o < replicaLog[r].endOffset THEN replicaLog[r].records[o] \in LogRecords ELSE replicaLog[r].records[o] = Nil`
	asyncDefinitions = `
CONSTANT MaxVersion
Symmetry == Permutations(Replicas \ {Leader})
Bounded == controllerState.version <= MaxVersion /\ leaderState.offsets[Leader] <= MaxOffset
TypeOkIntended == /\ controllerState \in ControllerState /\ requests \cup updates \subseteq Message
                  /\ [leaderState EXCEPT !.pendingVersion = @ + 1] \in LeaderState`
)

// TestCorpusPublishedCounts checks the TLA+ originals of package kafka2018 against its oracle.
func TestCorpusPublishedCounts(t *testing.T) {
	library := filepath.Join(corpusDir(t), "hachikuji/kafka-specification")
	modules := map[string]string{"async-isr": "AsyncIsr", "truncate-to-hw": "KafkaTruncateToHighWatermark",
		"kip-101": "Kip101", "kip-279": "Kip279", "kip-320": "Kip320", "kip-320-first-try": "Kip320FirstTry"}
	type oracleRow struct {
		corpusRow
		Model, Property string
		Constants       map[string]int
		Symmetry        bool
		TraceLength     int `json:"trace_length"`
	}
	for i, row := range readJSON[[]oracleRow](t, "../../model/examples/kafka2018/testdata/oracle.json") {
		if row.Distinct > 1_000_000 {
			continue
		}
		module, c := modules[filepath.Base(row.Model)], row.Constants
		t.Run(fmt.Sprint(module, "/", i), func(t *testing.T) {
			definitions, replicas := replicationDefinitions, []string{"r1", "r2", "r3", "r4", "r5"}[:c["replicas"]]
			config := fmt.Sprintf("LogSize = %d MaxRecords = %d MaxLeaderEpoch = %d", c["log_size"], c["max_records"], c["max_leader_epoch"])
			if module == "AsyncIsr" {
				definitions = asyncDefinitions
				config = fmt.Sprintf("Leader = r1 MaxOffset = %d MaxVersion = %d CONSTRAINT Bounded", c["max_offset"], c["max_version"])
			}
			config = fmt.Sprintf("CONSTANTS Replicas = {%s} %s INIT Init NEXT Next CHECK_DEADLOCK FALSE", strings.Join(replicas, ", "), config)
			if row.Symmetry {
				config += " SYMMETRY Symmetry"
			}
			if row.Property != "" {
				config += " INVARIANT " + row.Property
			}
			row.Result, row.TraceStates = map[string]string{"holds": "ok", "violated": "safety"}[row.Result], row.TraceLength
			// Next is LOCAL in some modules, so the definitions go into a copy of the module itself.
			text := string(must(os.ReadFile(filepath.Join(library, module+".tla"))))
			text, _, _ = strings.Cut(text, "\n====")
			path := writeSpec(t, module, text+"\nINSTANCE TLC"+definitions+"\n====", config)
			checkRow(t, row.corpusRow, path, tla.Options{Library: []string{library}})
		})
	}
}
