package model

import "math/bits"

// Budget describes a bound that keeps a model finite, such as the maximum number of crashes or the
// highest epoch. A constant of the model sets the bound. The rules enforce the bound themselves,
// and call [Steps.Stopped] when it blocks a step. A result can then say which bounds limited the
// search.
type Budget struct {
	Constant string // the name of the constant that sets the bound
	Limit    int    // the value of that constant

	// Without names the events that a limit of 0 excludes, such as "power failures". Results print
	// it.
	Without string
}

// Budgets is a set of a model's bounds, as a bit mask: bit i stands for Model.Budgets[i]. A model
// can therefore have at most 32 bounds.
type Budgets uint32

// SingleBudget returns the set that contains only Model.Budgets[i]. Pass it to [Steps.Stopped].
func SingleBudget(i int) Budgets { return 1 << i }

// Has reports whether the set contains Model.Budgets[i].
func (b Budgets) Has(i int) bool { return b>>i&1 != 0 }

// First returns the lowest index in the set, which must not be empty.
func (b Budgets) First() int { return bits.TrailingZeros32(uint32(b)) }

// Alone reports whether the set has at most one member.
func (b Budgets) Alone() bool { return b&(b-1) == 0 }

// Unsigned is the type constraint of the counters that [Up] and [Down] accept.
type Unsigned interface {
	~uint8 | ~uint16 | ~uint32 | ~uint64
}

// Up returns n+1, but no more than most. Use it for a counter in a state that must saturate instead
// of wrapping to 0.
func Up[T Unsigned](n, most T) T {
	if n >= most {
		return most
	}
	return n + 1
}

// Down returns n-1, or 0 if n is 0. Use it for a counter in a state that must not wrap.
func Down[T Unsigned](n T) T {
	if n == 0 {
		return 0
	}
	return n - 1
}
