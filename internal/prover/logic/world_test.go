package logic

import (
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"mc/internal/test/testtier"
)

// falseProof starts the message of a test that has accepted a false formula. See TestBrokenProver in package unbounded.
const falseProof = "false proof"

const domain = Handle + 1

// A world gives every symbol a value, so that a test can evaluate a formula exhaustively.
type world struct {
	*Builder
	*rand.Rand
	seed   int
	size   int64 // of the domain; a handle has a bit for each element
	window int64 // a quantifier ranges over the integers up to this magnitude
	bound  map[*Term]int64
	tables map[point]int64
}

// eachWorld runs a test, which reports whether its case tested anything. One case in ten must do so.
func eachWorld(t *testing.T, quick int, test func(w *world) bool) {
	n, tested := testtier.Pick(quick, 20*quick), 0
	for seed := range n {
		w := &world{NewBuilder(t.Context(), math.MaxInt64), rand.New(rand.NewPCG(uint64(seed), 1)), seed, 1 + int64(seed%4), 12, map[*Term]int64{}, map[point]int64{}}
		if err := Catch(func() { tested += int(bit(test(w))) }); err != nil {
			t.Fatalf("seed %d: %v", seed, err)
		}
	}
	if t.Logf("%d of %d cases apply", tested, n); tested < n/10 {
		t.Error("too few cases apply")
	}
}

func (w *world) refute(t *testing.T, what string, f *Term) {
	t.Helper()
	script := newScript(true)
	script.assert(f)
	t.Fatalf("%s for seed %d: %s\n%s", falseProof, w.seed, what, script)
}

func (w *world) small(magnitude int64) int64 { return w.Int64N(2*magnitude+1) - magnitude }

// each binds a variable to each of its values, until visit returns false.
func (w *world) each(v *Term, visit func() bool) (all bool) {
	low, high := int64(0), w.size-1
	if v.sort == Int {
		low, high = -w.window, w.window
	}
	outer := w.bound[v]
	all = true
	for n := low; n <= high && all; n++ {
		w.bound[v] = n
		all = visit()
	}
	w.bound[v] = outer
	return all
}

func (w *world) forall(variables []*Term, body *Term) bool {
	if len(variables) == 0 {
		return w.holds(body)
	}
	return w.each(variables[0], func() bool { return w.forall(variables[1:], body) })
}

func (w *world) holds(f *Term) bool { return w.eval(f) == 1 }

func (w *world) eval(t *Term) int64 {
	switch t.op {
	case opTrue, opAnd:
		return bit(!slices.ContainsFunc(t.args, func(a *Term) bool { return !w.holds(a) }))
	case opNot, opZero:
		return bit(w.eval(t.args[0]) == 0)
	case opIf:
		return w.eval(t.args[elseBranch-w.eval(t.args[0])])
	case opForall:
		return bit(w.forall(t.variables(), t.body()))
	case opAtMost:
		return bit(w.eval(t.args[0]) <= 0)
	case opSame:
		return bit(w.eval(t.args[0]) == w.eval(t.args[1]))
	case opVariable:
		return w.bound[t]
	case opApply:
		return w.applied(t.symbol, Map(t.args, w.eval))
	}
	sum := t.numbers[0]
	for i, a := range t.args {
		sum += t.numbers[i+1] * w.eval(a)
	}
	return sum
}

// elements lists the set of a count.
func (w *world) elements(f *symbol, args []int64) (list []int64) {
	outer := w.bound
	w.bound = map[*Term]int64{}
	for i, p := range f.parameters {
		w.bound[p] = args[i]
	}
	w.each(f.element, func() bool {
		if w.holds(f.member) {
			list = append(list, w.bound[f.element])
		}
		return true
	})
	w.bound = outer
	return list
}

func (w *world) applied(f *symbol, args []int64) (result int64) {
	counted, isSet := strings.CutPrefix(f.name, "#set of ")
	switch {
	case f.member != nil:
		return int64(len(w.elements(f, args)))
	case isSet:
		for _, x := range w.elements(w.symbols[signature{name: counted, sort: Int, arguments: f.arguments}], args) {
			result |= 1 << x
		}
		return result
	case f.name == "#member":
		return args[0] >> args[1] & 1
	case f.name == "div" && args[1] > 0:
		return int64(math.Floor(float64(args[0]) / float64(args[1])))
	case f.name == "mod" && args[1] > 0:
		return args[0] - args[1]*int64(math.Floor(float64(args[0])/float64(args[1])))
	case f.name == "*":
		return args[0] * args[1]
	case slices.ContainsFunc(args[len(args)-f.finiteIn:], func(n int64) bool { return n*n > 4 }):
		return 0
	}
	p := point{id: f.id}
	for _, a := range args {
		p = p.with(a)
	}
	if _, known := w.tables[p]; !known {
		w.tables[p] = map[Sort]int64{Bool: w.Int64N(2), Int: w.small(2), domain: w.Int64N(w.size)}[f.sort]
	}
	return w.tables[p]
}

func (w *world) constant(sort Sort) *Term { return w.Apply(string(rune('a'+w.IntN(3))), sort) }

// sum returns a random sum of the terms.
func (w *world) sum(maxFactor int64, terms ...*Term) *Term {
	sum := w.Number(w.small(2))
	for _, x := range terms {
		sum = w.addMultiple(sum, x, w.small(maxFactor))
	}
	return sum
}

// formula returns a random Boolean combination of atoms.
func (w *world) formula(depth int, atom func() *Term) *Term {
	if depth == 0 {
		return atom()
	}
	part := func() *Term { return w.formula(depth-1, atom) }
	switch w.IntN(7) {
	case 0:
		return w.Not(part())
	case 1:
		return w.Or(part(), part())
	case 2:
		return w.If(part(), part(), part())
	case 3:
		return part()
	}
	return w.And(part(), part())
}

// count returns the count of a random finite set.
func (w *world) count(sort Sort) *Term {
	for {
		x := w.Variable(sort)
		member := w.formula(w.IntN(3), func() *Term {
			switch n := w.IntN(4); {
			case n == 0:
				return w.Equal(x, w.constant(sort))
			case n == 1 && sort == Int:
				return w.AtMost(w.sum(1, x, w.constant(Int)), w.Zero)
			}
			return w.InFiniteSet("s", []*Term{w.constant(domain)}, []*Term{x})
		})
		if count := w.Count(x, member, nil); count != nil {
			return count
		}
	}
}

func repeat(n int, f func() *Term) (terms []*Term) {
	for range n {
		terms = append(terms, f())
	}
	return terms
}
