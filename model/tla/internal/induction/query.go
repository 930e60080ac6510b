package induction

// This file asks a SAT solver about the bits of a circuit.

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"slices"

	"mc/model/tla/internal/sat"
)

// Solver is the part of a SAT solver that the prover needs. See sat.Solver.
type Solver interface {
	NewVariable() sat.Literal
	Add(literals ...sat.Literal)
	Solve(ctx context.Context, assumptions ...sat.Literal) (bool, error)
	Value(l sat.Literal) bool
}

// A query gives a solver the gates that its questions depend on.
type query struct {
	ctx      context.Context
	circuit  *circuit
	solver   Solver
	literals []sat.Literal // for each gate; 0 if the solver does not have the gate
	values   []int8        // for each gate in the last solution; 0 if it is not yet computed
	calls    int

	records bool
	formula formula // all clauses, if records is set
}

func newQuery(ctx context.Context, c *circuit, records bool) *query {
	q := &query{ctx: ctx, circuit: c, solver: new(sat.Solver), records: records}
	q.add(q.newVariable().Not()) // Literal 0 is the constant no.
	return q
}

func (q *query) newVariable() sat.Literal {
	if q.ctx.Err() != nil {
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
func (q *query) literal(b bit) sat.Literal {
	n := b.gate()
	if n >= len(q.literals) {
		q.literals = append(q.literals, make([]sat.Literal, len(q.circuit.gates)-len(q.literals))...)
	}
	if g := q.circuit.gates[n]; n > 0 && q.literals[n] == 0 {
		var clause []sat.Literal
		if !g.isInput() {
			clause = q.negatedOperands(q.negatedOperands(nil, g.left), g.right)
		}
		output := q.newVariable()
		for _, operand := range clause {
			q.add(output.Not(), operand.Not())
		}
		if !g.isInput() {
			q.add(append(clause, output)...)
		}
		q.literals[n] = output
	}
	return q.literals[n] ^ sat.Literal(b&1)
}

// negatedOperands appends the negation of each conjunct of b. A gate that only one other
// gate reads needs no variable of its own.
func (q *query) negatedOperands(clause []sat.Literal, b bit) []sat.Literal {
	if g := q.circuit.gates[b.gate()]; !b.negated() && !g.isInput() && q.circuit.uses[b.gate()] < 2 && !q.has(b.gate()) {
		return q.negatedOperands(q.negatedOperands(clause, g.left), g.right)
	}
	return append(clause, q.literal(b).Not())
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
	found, err := q.solver.Solve(q.ctx, q.literalsOf(bits)...)
	if err != nil {
		panic(stop{err})
	}
	if found {
		q.values = nil
	}
	return found
}

// holds returns the value of b in the last solution. An input that no question depends on is false.
func (q *query) holds(b bit) bool {
	n := b.gate()
	if n == 0 {
		return b == yes
	}
	if q.has(n) {
		return q.solver.Value(q.literals[n]) != b.negated()
	}
	if n >= len(q.values) {
		q.values = append(q.values, make([]int8, len(q.circuit.gates)-len(q.values))...)
	}
	if q.values[n] == 0 {
		g := q.circuit.gates[n]
		q.values[n] = -1
		if !g.isInput() && q.holds(g.left) && q.holds(g.right) {
			q.values[n] = 1
		}
	}
	return q.values[n] > 0 != b.negated()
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
