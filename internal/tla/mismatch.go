package tla

// This file explains why a specification rejects a log. Such a specification reads a file
// with ndJsonDeserialize, and its actions match the entry Log[i], where i is part of the state.

import (
	"slices"

	"mc/internal/tla/effect"
	"mc/internal/tla/eval"
	"mc/internal/tla/ir"
	"mc/internal/tla/value"
	"mc/model/transition"
)

// logCursor finds the entry of a log that the actions read in a state.
type logCursor struct {
	effect.Log                 // with only the entries that the specification selects
	indexes    []*eval.Formula // each i of an expression Log[i]
}

// findLog looks in the next-state relation for a constant sequence of entries with a variable index.
func (s *Spec) findLog(m *eval.Machine) {
	if effects, _ := s.program.Uses(); effects&effect.Read == 0 || !s.HasBehavior() || s.runtime.Logs() == nil {
		return
	}
	var found *ir.Def
	rejected := map[*ir.Def]bool{}
	ir.Walk(s.resolved.Next.Expr, func(e *ir.Expr) bool {
		if e.Op != ir.Apply || e.Args[0].Op != ir.Call || !isCursor(e.Args[1]) {
			return true
		}
		def := e.Args[0].Def
		if found == nil && !rejected[def] {
			if s.log = s.selectedEntries(m, e.Args[0]); s.log != nil {
				found = def
			}
			rejected[def] = true
		}
		if def == found {
			if code, err := s.program.Formula(e.Args[1]); err == nil {
				s.log.indexes = append(s.log.indexes, code)
			}
		}
		return true
	})
}

// isCursor reports whether an index depends on the current state or its level, and on nothing else.
func isCursor(index *ir.Expr) bool {
	varies, closed := index.Level == ir.StateLevel, index.Level <= ir.StateLevel
	ir.Walk(index, func(e *ir.Expr) bool {
		varies = varies || e.Text == effect.Get
		closed = closed && e.Op != ir.ParamRef && (e.Op != ir.Call || !e.Def.Local)
		return true
	})
	return varies && closed
}

// selectedEntries returns nil unless a constant has some entries of a log, in any order.
func (s *Spec) selectedEntries(m *eval.Machine, call *ir.Expr) *logCursor {
	reads := false
	ir.Walk(call, func(e *ir.Expr) bool {
		reads = reads || e.Text == effect.ReadLog
		return true
	})
	if !reads || call.Level > ir.ConstantLevel || call.Def.Local || len(call.Args) > 0 {
		return nil
	}
	code, err := s.program.Formula(call)
	if err != nil {
		return nil
	}
	if effects, _ := effectsOf(code); effects != 0 {
		return nil
	}
	h := m.Heap()
	selected, err := m.Value(code, nil, nil)
	if err != nil || h.Kind(selected) != value.KindTuple {
		return nil
	}
	for _, log := range s.runtime.Logs() {
		if lines := linesOf(h.Items(selected), h.Items(log.Entries), log.Lines); lines != nil {
			return &logCursor{Log: effect.Log{Path: log.Path, Entries: selected, Lines: lines}}
		}
	}
	return nil
}

// linesOf returns the line of each selected entry, or nil if one is not in the file. Of equal
// entries, it takes the first unused one, after the previous selected entry if possible.
func linesOf(selected, entries []value.Value, entryLines []int) (lines []int) {
	unused, previous := map[value.Value][]int{}, 0
	for i, entry := range entries {
		unused[entry] = append(unused[entry], entryLines[i])
	}
	for _, entry := range selected {
		candidates := unused[entry]
		if len(candidates) == 0 {
			return nil
		}
		i, _ := slices.BinarySearch(candidates, previous)
		if i == len(candidates) {
			i = 0
		}
		previous, unused[entry] = candidates[i], candidates[i+1:]
		lines = append(lines, previous)
	}
	return lines
}

// mismatch explains why no step within the constraints leaves s. It returns nil if one
// does, or if the log has ended.
func (w *worker) mismatch(s transition.Ptr) *transition.Mismatch {
	const maxNearest, maxEntryBytes = 3, 2000
	log, state, quiet := w.spec.log, w.state(s), &worker{spec: w.spec, stop: w.stop, skipped: w.skipped, muted: true}
	h, index := quiet.heap(), 0
	for _, code := range log.indexes {
		if v, err := quiet.machine(0).Value(code, state, nil); err == nil && v.IsSmallInt() {
			index = max(index, v.SmallInt())
		}
	}
	if index < 1 || index > len(log.Lines) {
		return nil
	}
	out := &transition.Mismatch{File: log.Path, Line: log.Lines[index-1], Entry: h.Show(h.Items(log.Entries)[index-1], maxEntryBytes)}
	advances := false
	err := quiet.machine(1).Next(state, func(_ int, next eval.State) bool {
		if name := quiet.excluding(state, next); name != "" {
			out.Excluded = name
		} else {
			advances = !slices.Equal(state, next)
		}
		return !advances
	})
	if err != nil || advances {
		return nil
	}
	disabled, _, _ := quiet.disabled(s) // The evaluation has just succeeded.
	slices.SortStableFunc(disabled, func(a, b transition.Disabled) int { return b.Passed - a.Passed })
	for _, d := range disabled[:min(len(disabled), maxNearest)] {
		if d.Passed == disabled[0].Passed {
			out.Nearest = append(out.Nearest, d)
		}
	}
	return out
}

// excluding describes the first constraint that excludes a step, or returns "".
func (w *worker) excluding(state, next eval.State) string {
	describe := func(formulas []formula, s, t eval.State) string {
		for _, f := range formulas {
			if holds, err := w.machine(0).Holds(f.code, s, t); err == nil && !holds {
				if x, ok := w.explainFalse(f.code, nil, s, t); ok {
					return f.Name + ": " + x.located(f.Name)
				}
				return f.Name
			}
		}
		return ""
	}
	if text := describe(w.spec.constraints, next, nil); text != "" {
		return text
	}
	return describe(w.spec.actionConstraints, state, next)
}
