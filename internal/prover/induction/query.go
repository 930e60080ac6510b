package induction

// This file asks a SAT solver about the bits of a circuit.

import (
	"bufio"
	"cmp"
	"context"
	"fmt"
	"io"
	"slices"

	"mc/internal/prover/sat"
)

// A query gives a solver the gates that its questions depend on.
type query struct {
	ctx      context.Context
	circuit  *circuit
	meter    *meter
	solver   *sat.Solver
	literals []sat.Literal // for each gate; 0 if the solver does not have the gate
	values   []int8        // for each gate in the last solution; 0 if it is not yet computed
	calls    int

	records bool
	formula formula // all clauses, if records is set
}

func newQuery(ctx context.Context, c *circuit, records bool) *query {
	q := &query{ctx: ctx, meter: meterOf(ctx), circuit: c, solver: new(sat.Solver), records: records}
	q.add(q.newVariable().Not()) // Literal 0 is the constant no.
	return q
}

func (q *query) newVariable() sat.Literal {
	if q.meter.spend(variableCost); q.ctx.Err() != nil {
		panic(stop{context.Cause(q.ctx)})
	}
	q.formula.variables++
	return q.solver.NewVariable()
}

func (q *query) add(clause ...sat.Literal) {
	q.solver.Add(clause...)
	if q.records {
		q.formula.clauses = append(q.formula.clauses, slices.Clone(clause))
	}
}

func (q *query) has(gate int) bool { return gate < len(q.literals) && q.literals[gate] != 0 }

// literal returns the solver's literal for b, and adds the clauses that define it.
// It does not recurse, because a circuit can be millions of gates deep.
func (q *query) literal(b bit) sat.Literal {
	if b.gate() >= len(q.literals) {
		q.literals = append(q.literals, make([]sat.Literal, len(q.circuit.gates)-len(q.literals))...)
	}
	type visit struct {
		bit
		operands int // the index in negated of the gate's first conjunct, or -1 before its operands are visited
	}
	var negated []sat.Literal // the negations of the conjuncts of the unfinished gates
	for pending := []visit{{b, -1}}; len(pending) > 0; {
		v := pending[len(pending)-1]
		pending = pending[:len(pending)-1]
		n := v.gate()
		switch g := q.circuit.gates[n]; {
		case v.operands >= 0:
			q.literals[n] = q.define(negated[v.operands:])
			negated = negated[:v.operands]
		case n == 0 || q.has(n):
		case g.isInput():
			q.literals[n] = q.newVariable()
		default:
			// A conjunct that only one other gate reads needs no variable of its own.
			if len(pending) == 0 || v.negated() || q.circuit.uses[n] > 1 {
				pending = append(pending, visit{v.bit, len(negated)})
			}
			pending = append(pending, visit{g.right, -1}, visit{g.left, -1})
			continue
		}
		negated = append(negated, q.literals[n]^sat.Literal(v.not()&1))
	}
	return negated[0].Not()
}

// define returns a new variable that is true exactly if all the literals are false.
func (q *query) define(negated []sat.Literal) sat.Literal {
	output := q.newVariable()
	for _, operand := range negated {
		q.add(output.Not(), operand.Not())
	}
	q.add(append(negated, output)...)
	return output
}

func (q *query) literalsOf(bits []bit) []sat.Literal {
	literals := make([]sat.Literal, len(bits))
	for i, b := range bits {
		literals[i] = q.literal(b)
	}
	return literals
}

// require makes every later solution satisfy at least one of the bits.
func (q *query) require(bits ...bit) { q.add(q.literalsOf(bits)...) }

// possible reports whether all the bits can be true. If so, holds describes such a solution.
func (q *query) possible(bits ...bit) bool {
	if slices.Contains(bits, no) {
		return false
	}
	q.calls++
	assumptions := q.literalsOf(bits)
	q.solver.Work, q.solver.MaxWork = 0, q.meter.remaining()
	found, err := q.solver.Solve(q.ctx, assumptions...)
	if q.meter.spend(q.solver.Work); err != nil {
		panic(stop{cmp.Or(context.Cause(q.ctx), err)})
	}
	if found {
		q.values = nil
	}
	return found
}

// holds returns the value of b in the last solution. An input that no question depends on is false.
func (q *query) holds(b bit) bool {
	if b.gate() >= len(q.values) && !q.has(b.gate()) {
		q.values = append(q.values, make([]int8, len(q.circuit.gates)-len(q.values))...)
	}
	for pending := []int{b.gate()}; q.known(b) == 0; {
		n := pending[len(pending)-1]
		g := q.circuit.gates[n]
		switch left, right := q.known(g.left), q.known(g.right); {
		case left < 0 || right < 0 || left > 0 && right > 0: // The operands of an input are no.
			q.values[n], pending = min(left, right), pending[:len(pending)-1]
		case left == 0:
			pending = append(pending, g.left.gate())
		default:
			pending = append(pending, g.right.gate())
		}
	}
	return q.known(b) > 0
}

// known returns 1 if b is true in the last solution, -1 if it is false, and 0 if holds has not computed it.
func (q *query) known(b bit) int8 {
	value := int8(-1)
	switch n := b.gate(); {
	case n == 0:
	case !q.has(n):
		value = q.values[n]
	case q.solver.Value(q.literals[n]):
		value = 1
	}
	if b.negated() {
		return -value
	}
	return value
}

// minimize replaces the last solution, in which the goal is true, by the one in which the
// inputs are lexicographically least. That solution does not depend on earlier questions.
func (q *query) minimize(inputs []bit, goal ...bit) {
	fixed := slices.Clone(goal)
	for _, input := range inputs {
		if !q.has(input.gate()) {
			continue
		}
		if q.holds(input) && !q.possible(append(fixed, input.not())...) {
			fixed = append(fixed, input)
		} else {
			fixed = append(fixed, input.not())
		}
	}
}

// A formula is a conjunction of clauses.
type formula struct {
	variables int
	clauses   [][]sat.Literal
}

// formulaWith returns the recorded clauses together with the condition that all the bits are true.
func (q *query) formulaWith(bits ...bit) formula {
	literals := q.literalsOf(bits)
	f := formula{q.formula.variables, slices.Clone(q.formula.clauses)}
	for _, l := range literals {
		f.clauses = append(f.clauses, []sat.Literal{l})
	}
	return f
}

// WriteTo writes the formula in the DIMACS format.
func (f formula) WriteTo(w io.Writer) (int64, error) {
	out := bufio.NewWriter(w)
	total, _ := fmt.Fprintf(out, "p cnf %d %d\n", f.variables, len(f.clauses))
	var line []byte
	for _, clause := range f.clauses {
		line = line[:0]
		for _, l := range clause {
			line = fmt.Appendf(line, "%d ", l.DIMACS())
		}
		n, _ := out.Write(append(line, "0\n"...)) // Flush returns the error.
		total += n
	}
	return int64(total), out.Flush()
}
