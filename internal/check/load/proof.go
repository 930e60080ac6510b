package load

// This file loads the specs that state proofs.

import (
	"cmp"
	"context"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"mc/internal/base/builtin"
	"mc/internal/base/collect"
	"mc/internal/base/filetree"
	"mc/internal/base/sourcefs"
	"mc/internal/check/prove"
	"mc/internal/check/specfile"
	"mc/model"
)

// resolveProof is resolve for a spec that states a proof.
func (l *Loader) resolveProof(ctx context.Context, t *Target) (err error) {
	s, p := t.Spec, t.Spec.Proof
	if err := prove.Refuse(s); err != nil {
		return err
	}
	asked := slices.Clone(s.Check)
	if l.Deadlock {
		asked = append(asked, model.DeadlockName)
	}
	acceptsBounds := func(s *specfile.Spec) bool {
		return slices.ContainsFunc(slices.Collect(maps.Values(s.Expect)), func(e specfile.Expectation) bool { return e.Verdict == model.HoldsWithinBounds })
	}
	s.Limits.Depth, s.Limits.States = cmp.Or(l.Search.MaxDepth, s.Limits.Depth), cmp.Or(l.Search.MaxStates, s.Limits.States) // The result lists them as ignored.
	if t.Entry, err = l.resolveSpec(l.SuiteWith(ctx), s); err != nil {
		return err
	}
	module := t.Entry.Module()
	for _, parameter := range p.Parameters {
		if _, ok := module.Constants()[parameter.Constant]; !ok {
			return s.Complain("prove.parameters."+parameter.Constant, "%s has no constant %s; remove this parameter", s.Model, parameter.Constant)
		}
	}
	if onlySets(t.Overrides, p.Parameters) {
		s.Title = t.written.Title // The theorem states the values of its parameters.
	}
	accepts := acceptsBounds(s) || acceptsBounds(t.written)
	t.Proof = &prove.Request{Spec: s, Module: module, Inductive: p.Inductive, Asked: asked, Any: p.Any,
		MaxInt: cmp.Or(p.MaxInt, prove.DefaultBound), MaxLength: cmp.Or(p.MaxLength, prove.DefaultBound),
		AcceptsBounds: accepts,
		Parameters:    p.Parameters, Caveat: p.Caveat, Workers: l.Search.Workers, Version: l.Version, Warnings: t.Warnings}
	t.Proof.Protocol = l.protocolConstants(module.Constants())
	if t.releases {
		t.Proof.Module = nil
	}
	return nil
}

// protocolConstants returns the names of those constants in which the modes of the built-in module differ.
func (l *Loader) protocolConstants(constants map[string]string) (names []string) {
	catalog, err := l.ModuleModes()
	if err != nil { // The program has no such module.
		return nil
	}
	for _, mode := range catalog.Modes {
		for _, s := range mode.Set {
			if constants[s.Name] != "" {
				names = collect.AppendNew(names, s.Name)
			}
		}
	}
	return names
}

// onlySets reports whether the overrides change nothing but the values of the parameters.
func onlySets(o Overrides, parameters []specfile.Parameter) bool {
	set, _ := ParseAssignments("", o.Set) // The overrides have been applied.
	for _, p := range parameters {
		delete(set, p.Constant)
	}
	o.Set = slices.Collect(maps.Keys(set))
	return !o.ChangesCheck()
}

// ProofsOf returns the specs in the directory of a module that state a proof about it,
// or about a module that imports it. They are in dictionary order.
func (l *Loader) ProofsOf(ctx context.Context, module string) (proofs []*specfile.Spec, err error) {
	var problems specfile.Problems
	for _, s := range l.specsBeside(module, &problems) {
		if s.Proof == nil {
			continue
		}
		probe := New(l.Host, Request{Overrides: Overrides{Library: l.Library}, Search: l.Search, Runtime: l.Runtime, WithProofs: true})
		probe.Suite.Print, probe.Warnings = nil, nil
		t, err := probe.Spec(ctx, s.Clone())
		if err != nil || t.Reads(module) { // The caller reports the error when it loads the spec.
			proofs = append(proofs, s)
		}
	}
	letters := func(s *specfile.Spec) string { return strings.ReplaceAll(s.Name, "-", "") }
	slices.SortFunc(proofs, func(a, b *specfile.Spec) int { return strings.Compare(letters(a), letters(b)) })
	return proofs, problems.Err() // An invalid spec may state a further proof.
}

// specsBeside reads the spec files in the directory of a module.
func (l *Loader) specsBeside(module string, problems *specfile.Problems) (specs []*specfile.Spec) {
	dir := sourcefs.Dir(module)
	add := func(s *specfile.Spec, err error) {
		if *problems = append(*problems, specfile.ProblemsOf(err)...); err == nil {
			specs = append(specs, s)
		}
	}
	if builtin.Is(module) {
		for _, file := range l.Suite.Specs.Paths() {
			if sourcefs.Dir(builtin.Path(file)) == dir {
				add(l.Suite.Specs.Parse(file))
			}
		}
		return specs
	}
	entries, _ := os.ReadDir(dir) // The module may be readable although its directory is not.
	for _, e := range entries {
		if file := filepath.Join(dir, e.Name()); IsSpecFile(file) && !specfile.IsOtherData(file) {
			add(specfile.Read(file))
		}
	}
	return specs
}

// Reads reports whether the specification of a target includes a file.
func (t *Target) Reads(file string) bool {
	return slices.ContainsFunc(t.Spec.Sources, func(source string) bool {
		return filetree.RealPath(source) == filetree.RealPath(file)
	})
}
