package tla

// This file searches with flat states in the stores and directories that keep states on disk.

import (
	"fmt"
	"os"
	"path/filepath"
	"sync/atomic"
	"testing"

	"mc/explorer"
	"mc/internal/test/testtier"
	"mc/internal/tla/compilertest"
	"mc/model/transition"
)

// swelling is side data that takes over a third of 1 GiB after some calls of Bytes.
type swelling struct {
	transition.SideData
	calls atomic.Int64
}

func (s *swelling) Bytes() int64 {
	if s.calls.Add(-1) < 0 {
		return 400 << 20
	}
	return s.SideData.Bytes()
}

// storedResult is like searchResult, for a way of storing states that the seed selects.
func storedResult(t *testing.T, load func(Options) *Spec, seed int, counts *compilertest.Switches) (lines []string) {
	spec, depth := load(Options{NoCompile: counts == nil}), depthOf(load(Options{}).System(), 100)
	o := explorer.Options{Workers: 1, Check: spec.Checks(), Symmetry: spec.Symmetry() != "", KeepGoing: true, MaxDepth: depth, Sums: true, Memory: 1 << 30}
	sys := compilertest.WithFaults(spec.System(), uint64(seed), counts)
	if seed%3 == 0 {
		o.Check = []string{}
	}
	switch o.Workers += seed / 4 % 2; {
	case counts == nil:
	case seed%4 == 0:
		o.Store = []string{explorer.StoreFP64, explorer.StoreFP128}[seed/8%2]
	case seed%4 == 1:
		o.Dir = t.TempDir()
		table, side := sys.SideData, &swelling{SideData: sys.SideData}
		side.calls.Store(int64(30 + seed%40))
		sys = sys.Edit(func(m *transition.System) {
			if m.SideData == table {
				m.SideData = side
			}
		})
	default: // Each process has its own table of values.
		o.Dir = t.TempDir()
		for _, limit := range []int{max(1, depth/2), max(1, depth-1)} {
			first := o
			first.MaxDepth = limit
			r, err := explorer.CheckSystem(t.Context(), compilertest.WithFaults(load(Options{}).System(), uint64(seed+limit), counts), first)
			o.Resume = err == nil && r.Checkpoint != ""
			if !o.Resume {
				o.Dir = t.TempDir()
			}
		}
	}
	r, err := explorer.CheckSystem(t.Context(), sys, o)
	if err != nil {
		return []string{err.Error()}
	}
	lines = []string{fmt.Sprint(r.Verdict, r.States, r.Sums)}
	for _, p := range r.Properties {
		lines = append(lines, fmt.Sprint(p.Name, p.Verdict))
		for i := 0; p.Path != nil && i < len(p.Path.Steps); i++ {
			lines = append(lines, sys.Render(p.Path.Steps[i].After.Ptr()))
		}
	}
	return lines
}

func TestFaultsChangeNoStoredSearch(t *testing.T) {
	testtier.Long(t)
	checkFaults(t, 20, 500, storedResult)
}

// The flat states fit in memory for a while, but their values never do.
func TestFlatStatesWithLargeValuesMoveToDisk(t *testing.T) {
	base := filepath.Join(t.TempDir(), "M")
	for extension, text := range map[string]string{".cfg": "INIT Init NEXT Next", ".tla": `---- MODULE M ----
EXTENDS Integers
VARIABLE f
Init == f = [k \in 1..20 |-> FALSE]
Next == \E k \in 1..14 : f' = [f EXCEPT ![k] = TRUE]
====`} {
		if err := os.WriteFile(base+extension, []byte(text), 0o666); err != nil {
			t.Fatal(err)
		}
	}
	spec, err := Load(base+".tla", Options{})
	if err != nil {
		t.Fatal(err)
	}
	var warnings []string
	o := explorer.Options{Workers: 1, Check: []string{}, KeepGoing: true, Dir: t.TempDir(), Memory: 400 << 10, Warn: func(text string) { warnings = append(warnings, text) }}
	sys := compilertest.Compiled(spec.System(), 200)
	table, limit := sys.SideData, sys.LimitValues
	r, err := explorer.CheckSystem(t.Context(), sys.Edit(func(m *transition.System) {
		if m.SideData == table { // The search allows the values 4 MiB beyond their share.
			m.LimitValues = func(bytes int64) {
				if bytes < int64(o.Memory)+4<<20 { // Only a conversion has a lower limit. The sample needs room to find the layout.
					bytes = max(0, bytes-4<<20)
				}
				limit(bytes)
			}
		}
	}), o)
	if err != nil || !r.Complete || r.States.Distinct != 1<<14 || len(warnings) != 1 {
		t.Errorf("got the error %v, the warnings %q and %+v", err, warnings, r)
	}
}
