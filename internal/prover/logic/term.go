package logic

// This file stores terms.

import (
	"context"
	"encoding/binary"
	"errors"
	"math"
	"slices"
)

// maxTerms limits the memory of a Builder.
const maxTerms = 2_000_000

// Sort is the type of a term.
type Sort int32

// The sorts. Each greater Sort is a domain.
const (
	Bool Sort = iota
	Int
	Atom   // a literal, or a conditional among literals and elements of domains
	Handle // stands for a set or a function; see the package comment
)

type operator uint8

const (
	opTrue     operator = iota
	opNot               // the negation of args[0]
	opAnd               // the conjunction of args, which are sorted
	opIf                // args[1] if args[0] is true, and otherwise args[2]
	opForall            // args has the variables and then the body
	opAtMost            // args[0] <= 0
	opZero              // args[0] = 0
	opSame              // the two args are the same element of a domain
	opSum               // numbers[0] + numbers[1]*args[0] + ...
	opLiteral           // symbol has the name
	opVariable          // numbers has the height and a serial number
	opApply             // symbol applied to args
)

// Term is a formula, an integer or an atom.
type Term struct {
	id       int
	op       operator
	sort     Sort
	symbol   *symbol
	args     []*Term
	numbers  []int64
	free     []*Term // the free variables, sorted
	height   int     // the greatest height of a variable; see Forall
	negation *Term
	note     note
}

// ID returns a number that no other term of the Builder has.
func (t *Term) ID() int { return t.id }

// Sort returns the type of t.
func (t *Term) Sort() Sort { return t.sort }

// Number returns the value of an integer constant.
func (t *Term) Number() (n int64, ok bool) {
	if t.op != opSum || len(t.args) > 0 {
		return 0, false
	}
	return t.numbers[0], true
}

// Name returns the name of a literal, or "" for any other term.
func (t *Term) Name() string {
	if t.op != opLiteral {
		return ""
	}
	return t.symbol.name
}

func (t *Term) variables() []*Term { return t.args[:len(t.args)-1] }
func (t *Term) body() *Term        { return t.args[len(t.args)-1] }
func (t *Term) isClosed() bool     { return len(t.free) == 0 }

func byID(a, b *Term) int { return a.id - b.id }

// Builder creates terms. It is not safe for concurrent use, and its methods must run within Catch.
type Builder struct {
	True, False, Zero, One *Term

	ctx           context.Context
	terms         map[string]*Term
	symbols       map[signature]*symbol
	serial        int64 // the number of names, variables and searches so far
	work, maxWork int64
	background    int // the number of symbols at the call of EndBackground

	witnesses, axioms, inequalities map[*Term]*Term
	memberships                     map[[2]*Term]*Term
	patterns                        map[*Term]*pattern
}

// NewBuilder returns a Builder that stops if ctx is cancelled or its Work exceeds maxWork.
func NewBuilder(ctx context.Context, maxWork int64) *Builder {
	b := &Builder{
		ctx: ctx, maxWork: maxWork, terms: map[string]*Term{}, symbols: map[signature]*symbol{},
		witnesses: map[*Term]*Term{}, axioms: map[*Term]*Term{}, inequalities: map[*Term]*Term{},
		memberships: map[[2]*Term]*Term{}, patterns: map[*Term]*pattern{},
	}
	b.True = b.formula(opTrue)
	b.False, b.Zero, b.One = b.Not(b.True), b.Number(0), b.Number(1)
	return b
}

// The reasons why a Builder stops, besides cancellation.
var (
	ErrSize  = errors.New("a formula of this size")
	ErrRange = errors.New("an integer constant beyond 32 bits")
)

type stop struct{ err error }

// Stop makes the innermost call of Catch return err.
func Stop(err error) { panic(stop{err}) }

// Catch runs f, and returns the reason why it stopped.
func Catch(f func()) (err error) {
	defer func() {
		switch r := recover().(type) {
		case nil:
		case stop:
			err = r.err
		default:
			panic(r)
		}
	}()
	f()
	return nil
}

// Spend counts n units of work. A unit is about as costly as one assignment of the solver.
func (b *Builder) Spend(n int) {
	const pollShift = 12
	before := b.work
	if b.work += int64(n); b.work > b.maxWork {
		Stop(ErrSize)
	}
	if before>>pollShift != b.work>>pollShift && b.ctx.Err() != nil {
		Stop(context.Cause(b.ctx))
	}
}

func (b *Builder) formula(op operator, args ...*Term) *Term {
	return b.intern(op, Bool, nil, nil, args)
}

// intern returns the one term that has the given parts.
func (b *Builder) intern(op operator, sort Sort, f *symbol, numbers []int64, args []*Term) *Term {
	b.Spend(8 + len(args))
	var buffer [128]byte
	key := binary.AppendVarint(append(buffer[:0], byte(op)), int64(sort))
	if f != nil {
		key = binary.AppendVarint(key, int64(f.id))
	}
	for _, a := range args {
		key = binary.AppendVarint(key, int64(a.id))
	}
	for _, n := range numbers {
		if n > math.MaxInt32 || n < math.MinInt32 {
			Stop(ErrRange)
		}
		key = binary.AppendVarint(key, n)
	}
	if t := b.terms[string(key)]; t != nil {
		return t
	}
	if len(b.terms) == maxTerms {
		Stop(ErrSize)
	}
	t := &Term{id: len(b.terms), op: op, sort: sort, symbol: f, args: slices.Clone(args), numbers: slices.Clone(numbers)}
	for _, a := range args {
		t.free, t.height = append(t.free, a.free...), max(t.height, a.height)
	}
	t.free = sortedSet(t.free)
	switch op {
	case opVariable:
		t.free, t.height = []*Term{t}, int(numbers[0])
	case opForall:
		t.free = slices.DeleteFunc(t.free, func(v *Term) bool { return slices.Contains(t.variables(), v) })
	}
	b.terms[string(key)] = t
	return t
}

func sortedSet(terms []*Term) []*Term {
	slices.SortFunc(terms, byID)
	return slices.Compact(terms)
}

// walk visits each part of t that is not in seen, after its arguments.
func walk(t *Term, seen map[*Term]bool, visit func(*Term)) {
	if seen[t] {
		return
	}
	seen[t] = true
	for _, a := range t.args {
		walk(a, seen, visit)
	}
	visit(t)
}

// Map returns the result of f for each item of a list.
func Map[A, B any](list []A, f func(A) B) []B {
	results := make([]B, len(list))
	for i, x := range list {
		results[i] = f(x)
	}
	return results
}
