package tla

// This file lets a search move states between tables of values, and discard a table.

import (
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"unsafe"

	"mc/internal/tla/compiler"
	"mc/internal/tla/effect"
	"mc/internal/tla/source"
	"mc/internal/tla/value"
	"mc/model/transition"
)

// unportable names a part of s that another copy might evaluate differently, or returns "".
func (s *Spec) unportable() string {
	if s.effects != nil {
		return s.effects.Reason
	}
	if _, cause := effectsOf(append(codeOf(s.postconditions), s.alias)...); cause != "" {
		return cause
	}
	// The remaining operators occur only in constants and assumptions.
	if effects, _ := s.program.Uses(); effects&^(effect.Read|effect.Print) != 0 {
		return "an operator that has an effect, is random or reads an environment variable"
	}
	return ""
}

// newCopy implements transition.System.NewCopy. The copy repeats no warning.
func (w *worker) newCopy() (*transition.System, error) {
	c, err := w.spec.copyWith(w.spec.options, func() bool { return false })
	if err != nil {
		return nil, err
	}
	c.program.ShareWarnings(w.spec.program)
	return c.systemWith(w.ledger), nil
}

// copyWith compiles s again, with an empty table of values. The copy does not check the
// assumptions, and does not repeat the output of loading.
func (s *Spec) copyWith(o Options, cancelled func() bool) (*Spec, error) {
	resolved := *s.resolved
	resolved.Assumptions = nil
	c := &Spec{path: s.path, options: o, resolved: &resolved, scope: s.scope, views: s.views}
	var loaded atomic.Bool
	c.options.Print = printAfter(&loaded, o.Print)
	if err := c.compile(func() bool { return !loaded.Load() && cancelled() }); err != nil {
		return nil, publicError(err)
	}
	for i := range min(len(c.suspects), len(s.suspects)) {
		c.suspects[i].isConfirmed = s.suspects[i].isConfirmed
	}
	known := s.dataFiles()
	for _, f := range c.dataFiles() {
		if !slices.Contains(known, f) {
			return nil, fmt.Errorf("the data file %s has changed during the search; start the search again", source.Escape(f.Path))
		}
	}
	loaded.Store(true)
	c.runtime.EndLoading()
	return c, nil
}

// onlyOnce returns a function that passes each distinct text to report once.
func onlyOnce(report func(string)) func(string) {
	if report == nil {
		return nil
	}
	var seen sync.Map
	return func(text string) {
		if _, repeated := seen.LoadOrStore(text, true); !repeated {
			report(text)
		}
	}
}

// codec is a value.Codec that returns its failures.
type codec struct{ *value.Codec }

func (w *worker) newCodec() transition.Codec { return codec{w.heap().NewCodec()} }

func (c codec) Decode(block []uint32, states []uint64) (_ []uint64, err error) {
	if full := catch(source.Span{}, func() { states, err = c.Codec.Decode(block, states) }); full != nil {
		return nil, publicError(full)
	}
	return states, err
}

// newDecoder is transition.System.NewDecoder. It works even if this process does not compile the model.
func (s *Spec) newDecoder(description []byte, words int) (func(from, to transition.Ptr), error) {
	d, err := compiler.NewDecoder(s.program.Table().NewHeap(), description, words, len(s.resolved.Variables))
	return func(from, to transition.Ptr) {
		failOn(catch(s.resolved.Next.Span, func() { d.Decode(s.state(to), unsafe.Slice(transition.As[uint64](from), words)) }))
	}, err
}
