package tla

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"mc/explorer"
	"mc/internal/test/testtier"
	"mc/model/transition"
)

// The first sample of Vote.tla has too few messages to make their set flat. TLC finds these states.
const voteStates = 90_194

func loadVote(t *testing.T, path string) *transition.System {
	spec, err := Load(path, Options{})
	if err != nil {
		t.Fatal(err)
	}
	return spec.System()
}

func requireFlat(t *testing.T, r *explorer.Result[transition.State], err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
	if notes := strings.Join(r.Encoding, " "); !strings.Contains(notes, "was compiled") || strings.Contains(notes, "is not flat") {
		t.Errorf("the set of messages is not flat: %s", notes)
	}
}

func TestLargerSampleMakesASetFlat(t *testing.T) {
	testtier.Long(t)
	const path = "testdata/Vote.tla"
	search := func(t *testing.T, o explorer.Options) {
		o.Workers, o.Symmetry = 1, true
		r, err := explorer.CheckSystem(t.Context(), loadVote(t, path), o)
		if requireFlat(t, r, err); r.States.Distinct != voteStates {
			t.Errorf("got %d states, want %d", r.States.Distinct, voteStates)
		}
	}
	t.Run("in memory", func(t *testing.T) { search(t, explorer.Options{}) })
	t.Run("resumed", func(t *testing.T) {
		dir := t.TempDir()
		if _, err := explorer.CheckSystem(t.Context(), loadVote(t, path), explorer.Options{Workers: 1, Symmetry: true, Dir: dir, MaxStates: 300}); err != nil {
			t.Fatal(err)
		}
		search(t, explorer.Options{Dir: dir, Resume: true})
	})
	t.Run("shards", func(t *testing.T) {
		run, err := explorer.NewShardsSystem(loadVote(t, path), t.TempDir(), explorer.Options{Workers: 1, Symmetry: true})
		if err != nil {
			t.Fatal(err)
		}
		defer run.Close()
		if err := run.Init(); err != nil {
			t.Fatal(err)
		}
		stand, err := run.Next(t.Context(), explorer.ShardOptions{States: 1 << 30})
		if err != nil {
			t.Fatal(err)
		}
		search(t, explorer.Options{Result: stand.Result})
	})
	t.Run("liveness", func(t *testing.T) {
		module, err := os.ReadFile(path)
		base := filepath.Join(t.TempDir(), "Vote")
		const (
			property = "Settles == <>[](\\A s \\in Slot : Cardinality(decided[s]) <= 1)\nNames =="
			config   = "INIT Init NEXT Next PROPERTY Settles CHECK_DEADLOCK FALSE CONSTANTS Node = {n1, n2, n3, n4} Value = {v1, v2} Slot = {s1} Rounds = 3"
		)
		module = []byte(strings.Replace(string(module), "Names ==", property, 1))
		if err := errors.Join(err, os.WriteFile(base+".tla", module, 0o666), os.WriteFile(base+".cfg", []byte(config), 0o666)); err != nil {
			t.Fatal(err)
		}
		r, err := explorer.CheckSystem(t.Context(), loadVote(t, base+".tla"), explorer.Options{Workers: 1, MaxDepth: 14})
		requireFlat(t, r, err)
	})
}

// thrifty is a Recoder that cannot afford a second compilation until it has dropped the first.
type thrifty struct {
	*recoder
	cost       *int64 // the true cost of the first compilation
	hasDropped *bool
}

func (th thrifty) Recode(p transition.Progress) *transition.Recoding {
	next := th.recoder.Recode(p)
	switch {
	case *th.hasDropped:
	case th.dropped:
		*th.hasDropped, th.recoder.cost = true, *th.cost
	case th.current != nil && *th.cost == 0:
		*th.cost, th.recoder.cost = th.recoder.cost, 1<<50
	}
	return next
}

func TestSetBecomesFlatAfterItsCodeWasDropped(t *testing.T) {
	testtier.Long(t)
	hasDropped := false
	sys := withRecoder(loadVote(t, "testdata/Vote.tla"), func(r *recoder) transition.Recoder {
		return thrifty{slowInTrials(r), new(int64), &hasDropped}
	})
	r, err := explorer.CheckSystem(t.Context(), sys, explorer.Options{Workers: 1, Symmetry: true})
	if requireFlat(t, r, err); !hasDropped || r.States.Distinct != voteStates {
		t.Errorf("got %d states, want %d; the code was dropped: %v", r.States.Distinct, voteStates, hasDropped)
	}
}
