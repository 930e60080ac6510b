package resolve

// This file selects the algorithm or the translation of a module in which they differ.

import (
	"fmt"
	"slices"

	"mc/internal/base/program"
	"mc/internal/tla/ir"
	"mc/internal/tla/pluscal"
	"mc/internal/tla/source"
)

// IsTranslationCurrent reports whether a module has a translation that means the same as a fresh one.
// The lines of text must end in "\n".
func IsTranslationCurrent(text string) bool {
	p, err := pluscal.Prepare(text, compareTranslations, func(d *pluscal.Difference) pluscal.Side { return d.Side })
	return err == nil && p.Difference == nil && p.Side == pluscal.Translation
}

func (l *loader) chooseSide(d *pluscal.Difference) pluscal.Side {
	switch {
	case l.Lenient:
		return pluscal.Translation
	case !d.IsAmbiguous:
		return d.Side
	}
	if l.OnAmbiguity != nil {
		l.OnAmbiguity()
	}
	if l.OtherSide {
		return d.Side.Other()
	}
	return d.Side
}

// warnOfDifference says which side of a module mc uses. It reports whether the user may mean the other side.
func (l *loader) warnOfDifference(at source.Span, p *pluscal.Prepared) (isFault bool) {
	d := p.Difference
	switch {
	case d.Side == pluscal.Translation && !d.IsAmbiguous:
		l.warn(at, "%s. mc checks the translation, because the checksums show that only the translation was edited", d.Text)
		return false
	case l.Lenient:
		l.warn(at, "%s. mc uses the translation. %s", d.Text, remedyFor(at, d))
	case d.IsAmbiguous:
		l.warn(at, "%s. mc uses the %s, although the checksums do not show which is meant. %s", d.Text, p.Side, remedyFor(at, d))
	default:
		l.warn(at, "%s. mc checks the algorithm, because the translation is stale; to update the translation, %s", d.Text, updateStep(at, d))
		return false
	}
	return true
}

// updateStep says how to replace the translation by that of the algorithm.
func updateStep(at source.Span, d *pluscal.Difference) string {
	step := "run mc translate " + program.Quote(at.File.Name)
	if d.Preparation != "" {
		return d.Preparation + ", and " + step
	}
	return step
}

// remedyFor says how to make the algorithm and the translation agree.
func remedyFor(at source.Span, d *pluscal.Difference) string {
	keep := "make the same change in the algorithm"
	switch comment := "(* PlusCal options (" + d.Options + ") *)"; {
	case d.HasOptions:
		keep = "replace the module's options comment by " + comment
	case d.Options != "":
		keep = "add the comment " + comment
	}
	return fmt.Sprintf("To keep the translation, %s. To keep the algorithm, %s", keep, updateStep(at, d))
}

// ambiguityOf returns nil unless the user may mean either side of a module.
func (l *loader) ambiguityOf(file *source.File) *ir.Ambiguity {
	a := l.algorithms[file]
	if d := a.Difference; d != nil && d.IsAmbiguous && !l.Lenient {
		w := a.faults[len(a.faults)-1]
		return &ir.Ambiguity{Warning: w, Side: a.Side.String(), OtherSide: a.Side.Other().String(),
			Difference: d.Text, Remedy: remedyFor(w.Span, d)}
	}
	return nil
}

// ignoreFairness settles each module whose sides differ only in their fairness. Only a PROPERTY or a predicate can depend on that.
func (l *loader) ignoreFairness(spec *ir.Spec) {
	if len(spec.Properties)+len(spec.Predicates) > 0 {
		return
	}
	for i := range spec.Sources {
		f := &spec.Sources[i]
		a := l.algorithms[f.File]
		if f.Ambiguity == nil || !a.Difference.OnlyInFairness {
			continue
		}
		fault := f.Ambiguity.Warning
		spec.Warnings[slices.Index(spec.Warnings, fault)].Message = fmt.Sprintf("%s, but only in their fairness, on which no checked property depends. %s",
			a.Difference.Text, f.Ambiguity.Remedy)
		f.TranslationWarnings = slices.DeleteFunc(f.TranslationWarnings, func(w ir.Warning) bool { return w == fault })
		f.Ambiguity = nil
	}
}
