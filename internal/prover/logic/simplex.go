package logic

// This file solves linear inequalities over the rationals. No proof relies on its answers.

import (
	"math"
	"slices"
)

// maxPivots limits one run of the simplex method.
const maxPivots = 500

// A row says that scale * basic = constant + factors[0] * nonbasic[0] + ..., where scale is positive.
type row struct {
	basic           int
	scale, constant int64
	factors         []int64
}

// A tableau has free variables, and after them a slack variable for each inequality, which must
// not be negative. Each nonbasic variable is 0. The entries are exact, and fit in 32 bits.
type tableau struct {
	rows     []row
	nonbasic []int
}

func newTableau(free int) *tableau {
	t := &tableau{}
	for v := range free {
		t.nonbasic = append(t.nonbasic, v)
	}
	return t
}

// add requires that constant + factors[0] * variable 0 + ... is not negative.
func (t *tableau) add(constant int64, factors []int64) {
	t.rows = append(t.rows, row{len(t.nonbasic) + len(t.rows), 1, constant, factors})
}

func (t *tableau) isSlack(variable int) bool { return variable >= len(t.nonbasic) }

// solve pivots by Bland's rule until the rows are a solution. If there is none, it returns a
// weight for each inequality, such that their weighted total is false. It returns false at a limit.
func (t *tableau) solve(spend func(int)) (weights []int64, ok bool) {
	if slices.ContainsFunc(t.rows, func(r row) bool { return !r.reduce() }) {
		return nil, false
	}
	for range maxPivots {
		var negative *row
		for i := range t.rows {
			if r := &t.rows[i]; t.isSlack(r.basic) && r.constant < 0 && (negative == nil || r.basic < negative.basic) {
				negative = r
			}
		}
		if negative == nil {
			return nil, true
		}
		column := t.columnFor(negative)
		if column < 0 {
			return t.weightsOf(negative), true
		}
		if !t.pivot(negative, column, spend) {
			break
		}
	}
	return nil, false
}

// columnFor returns the position of a nonbasic variable that can raise a row, or -1.
// It prefers a free variable with a small factor, which tends to keep the solution integral.
func (t *tableau) columnFor(r *row) int {
	column, least := -1, int64(math.MaxInt64)
	for j, v := range t.nonbasic {
		f := r.factors[j]
		cost := max(f, -f)
		if t.isSlack(v) {
			cost = math.MaxInt32 + int64(v)
		}
		if (f > 0 || f < 0 && !t.isSlack(v)) && cost < least {
			column, least = j, cost
		}
	}
	return column
}

// weightsOf explains a negative row that no nonbasic variable can raise.
func (t *tableau) weightsOf(r *row) []int64 {
	weights, free := make([]int64, len(t.rows)), len(t.nonbasic)
	weights[r.basic-free] = r.scale
	for j, v := range t.nonbasic {
		if t.isSlack(v) {
			weights[v-free] = -r.factors[j]
		}
	}
	return weights
}

// pivot exchanges the basic variable of p with a nonbasic one. It reports whether all entries still fit.
func (t *tableau) pivot(p *row, column int, spend func(int)) bool {
	p.basic, t.nonbasic[column] = t.nonbasic[column], p.basic
	p.scale, p.factors[column] = -p.factors[column], -p.scale
	if p.scale < 0 {
		p.divide(-1)
	}
	spend(1 + len(t.rows)/8)
	for i := range t.rows {
		r := &t.rows[i]
		f := r.factors[column]
		if r == p || f == 0 {
			continue
		}
		spend(1 + len(r.factors)/8)
		r.scale, r.constant, r.factors[column] = r.scale*p.scale, r.constant*p.scale+f*p.constant, 0
		for j := range r.factors {
			r.factors[j] = r.factors[j]*p.scale + f*p.factors[j]
		}
		if !r.reduce() {
			return false
		}
	}
	return true
}

func (r *row) divide(n int64) {
	r.scale, r.constant = r.scale/n, r.constant/n
	for j := range r.factors {
		r.factors[j] /= n
	}
}

// reduce cancels the common factor of the entries, and reports whether they then fit in 32 bits.
func (r *row) reduce() bool {
	common, largest := gcd(r.scale, r.constant), max(r.scale, r.constant, -r.constant)
	for _, f := range r.factors {
		if largest = max(largest, f, -f); common > 1 {
			common = gcd(common, f)
		}
	}
	if common > 1 {
		r.divide(common)
	}
	return largest/common <= math.MaxInt32
}

func gcd(a, b int64) int64 {
	for b != 0 {
		a, b = b, a%b
	}
	return max(a, -a)
}
