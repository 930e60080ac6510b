// Package compilertest has the two test modes of package compiler. [Audit] compares
// compiled code with the evaluator state by state. [WithFaults] makes a whole search or
// simulation give up and change its encoding at random points.
//
// Both modes take the System of a TLA+ model.
//
// Only a long search compiles a model, so an ordinary test may never reach compiled code. The
// tests of internal/tla run both modes on random specifications.
//
// The audit compares compiled code with the evaluator in each state: the successors, their
// order, the property values and the errors. It tries every form of layout, and keeps each
// variable in turn as a handle. TestCorpusAudit audits the public specifications, and -audited
// N sets the number of states for each model.
//
// Fault injection makes lookups, writes and layouts give up at random points. It also switches
// a search or simulation between compiled code and the evaluator at random. No result may
// change. To inject faults into TestCorpus, add -modes faults.
package compilertest

import (
	"errors"
	"math/rand/v2"
	"slices"

	"mc/internal/tla/compiler"
	"mc/internal/tla/source"
	"mc/model/transition"
)

// recoder is the Recoder of a TLA+ model, with the methods that take its decisions for it.
type recoder interface {
	transition.Recoder
	CompileNow(p transition.Progress, stored, steps int, v compiler.Variation) (*transition.Recoding, error)
	EvaluateNow() *transition.Recoding
	GivenUp() int
}

// isTooLarge reports whether an error of CompileNow is a limit, and not a defect of the compiler.
func isTooLarge(err error) bool {
	d, ok := errors.AsType[*source.Diagnostic](err)
	return ok && d.Class == source.Limit
}

// A decision is the body of Recoder.Recode.
type decision func(recoder, transition.Progress) *transition.Recoding

type directed struct {
	recoder
	decide decision
}

func (d directed) Recode(p transition.Progress) *transition.Recoding {
	if p.Frontier == 0 {
		return nil
	}
	return d.decide(d.recoder, p)
}

// direct returns a System in which each search follows its own result of newDecision.
func direct(sys *transition.System, newDecision func() decision) *transition.System {
	return sys.Edit(func(sys *transition.System) {
		if newRecoder := sys.NewRecoder; newRecoder != nil {
			sys.NewRecoder = func(original *transition.System, r transition.Reduction) transition.Recoder {
				return directed{newRecoder(original, r).(recoder), newDecision()}
			}
		}
	})
}

// Compiled returns a System whose searches compile at their first level, after random walks with
// the given number of steps. They compile again whenever the Program has given up on half of the states.
func Compiled(sys *transition.System, steps int) *transition.System {
	return CompiledAs(sys, steps, compiler.Inferred)
}

// CompiledAs is like [Compiled], but stores every variable in the given form. A handle counts as
// a field with many values, so a small model with handles gets the code of a large one.
func CompiledAs(sys *transition.System, steps int, form compiler.Form) *transition.System {
	const stored = 1024
	return direct(sys, func() decision {
		compiled := false
		return func(r recoder, p transition.Progress) *transition.Recoding {
			if compiled && 2*uint64(r.GivenUp()) < p.States {
				return nil
			}
			recoding, err := r.CompileNow(p, stored, steps, compiler.Variation{Forms: slices.Repeat([]compiler.Form{form}, len(sys.Source.Names))})
			if err != nil && !compiled {
				panic(err)
			}
			compiled = true
			return recoding
		}
	})
}

// Switches counts the changes of encoding.
type Switches struct{ ToCompiled, ToOtherLayout, ToEvaluator int }

// WithFaults returns a System whose searches and simulations switch between the evaluator and
// compiled code at random. Each layout has random forms, and its lookups, writes and dictionaries
// give up at random. The seed determines the choices. The searches add to counts, so they must not overlap.
func WithFaults(sys *transition.System, seed uint64, counts *Switches) *transition.System {
	const eager = 8 // compilations, after which further ones become ever rarer
	return direct(sys, func() decision {
		random, compiled, compilations := rand.New(rand.NewPCG(seed, 58)), false, 0
		return func(r recoder, p transition.Progress) *transition.Recoding {
			switch {
			case random.IntN(1<<max(0, compilations-eager)) > 0, compiled && random.IntN(2) == 0:
				return nil
			case compiled && random.IntN(2) == 0:
				compiled = false
				counts.ToEvaluator++
				return r.EvaluateNow()
			}
			compilations++
			sample := 1 << random.IntN(7)
			recoding, err := r.CompileNow(p, sample, sample, randomVariation(random, len(sys.Source.Names)))
			switch {
			case isTooLarge(err): // The chosen forms can exceed a limit.
			case err != nil:
				panic(err)
			case compiled:
				counts.ToOtherLayout++
			default:
				compiled = true
				counts.ToCompiled++
			}
			return recoding
		}
	})
}

func randomVariation(random *rand.Rand, variables int) compiler.Variation {
	v := compiler.Variation{Forms: make([]compiler.Form, variables), AllImages: random.IntN(2) == 0, Faults: compiler.Faults{
		Seed:    random.Uint64(),
		Lookups: []float64{0.002, 0.02, 0.1}[random.IntN(3)],
		Values:  []float64{0, 0.02, 0.1}[random.IntN(3)],
	}}
	for i := range v.Forms {
		if random.IntN(2) == 0 {
			v.Forms[i] = compiler.Form(random.IntN(compiler.Forms))
		}
	}
	return v
}
