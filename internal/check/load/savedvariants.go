package load

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"mc/internal/check/names"
	"mc/internal/check/specfile"
)

// keepSavedVariants lets a run continue with the properties that it began with. Up to release
// 6047b585, the sentence of a guarantee could select other variants than the main one.
func (l *Loader) keepSavedVariants(t *Target, unresolved *specfile.Spec) {
	run, spec := l.continuedRun(), t.Spec
	if run == nil {
		return
	}
	vocabulary, err := t.Entry.Vocabulary(spec.Constants())
	if err != nil {
		return // The search reports the error.
	}
	index := names.Index{Models: l.Suite.Models, Model: spec.Model, Profile: t.Entry.Profile(nil), Vocabulary: vocabulary}
	for _, name := range slices.AppendSeq(slices.Clone(unresolved.Check), maps.Keys(unresolved.Expect)) {
		variants := index.Related(name)
		var saved []string
		for _, p := range variants {
			if slices.Contains(run.properties, p.Name) {
				saved = append(saved, p.Name)
			}
		}
		if saved == nil || !names.StatesGuarantee(index.Profile, variants[0]) {
			continue
		}
		if main := variants[0].Name; saved[0] != main && slices.Contains(spec.Check, main) {
			l.Warnings.Warn(fmt.Sprintf("the saved run checks %s in place of %s, which %q now selects; start a new run to check the guarantee",
				strings.Join(saved, " and "), main, name))
			spec.Check = slices.DeleteFunc(spec.Check, func(p string) bool { return p == main })
			if e, expected := spec.Expect[main]; expected {
				delete(spec.Expect, main)
				spec.Expect[saved[0]] = e
			}
		}
		if spec.Check != nil {
			spec.Check = append(spec.Check, slices.DeleteFunc(saved, func(p string) bool { return slices.Contains(spec.Check, p) })...)
		}
	}
}

// keepSavedParts does the same for the parts of a guarantee. Up to release a67898eb,
// the expected violation of a guarantee selected only its main part.
func (l *Loader) keepSavedParts(t *Target) {
	run, spec := l.continuedRun(), t.Spec
	if run == nil {
		return
	}
	spec.Check = slices.DeleteFunc(spec.Check, func(part string) bool {
		hasMain := slices.Contains(run.properties, t.Entry.Profile(nil).Conjuncts.Main(part))
		return spec.Expect[part].AnyPart && hasMain && !slices.Contains(run.properties, part)
	})
}

// keepSavedDefinitions does the same for the unresolved spec of a built-in module. Up to
// release ae62ed74, a sentence selected the stronger form of its guarantee under all faults.
func (l *Loader) keepSavedDefinitions(spec *specfile.Spec) {
	run := l.continuedRun()
	if run == nil {
		return
	}
	for i, name := range spec.Check {
		if hint := names.HintFor(l.Suite.Models, spec.Model, name); slices.Contains(run.properties, hint.Property) && !slices.Contains(spec.Check, hint.Property) {
			spec.Check[i] = hint.Property
		}
	}
}
