package builtin

import (
	"math/bits"

	"mc/internal/tla/value"
)

// Integers have 32 bits, as in TLC. A result outside that range is an error.

// Add returns a + b.
func Add(a, b int) int { return checked(int64(a)+int64(b), a, "+", b) }

// Sub returns a - b.
func Sub(a, b int) int { return checked(int64(a)-int64(b), a, "-", b) }

// Mul returns a * b.
func Mul(a, b int) int { return checked(int64(a)*int64(b), a, "*", b) }

// Neg returns -a.
func Neg(a int) int { return Sub(0, a) }

// Div returns a \div b, which is rounded down.
func Div(a, b int) int {
	if b == 0 {
		value.Fail(`division by zero: %d \div 0`, a)
	}
	if b < 0 {
		value.Fail(`%d \div %d is undefined, because the divisor must be positive`, a, b)
	}
	quotient := a / b
	if a%b < 0 {
		quotient--
	}
	return quotient
}

// Mod returns a % b, which is in 0..b-1.
func Mod(a, b int) int {
	if b <= 0 {
		value.Fail("%d %% %d is undefined, because the divisor must be positive", a, b)
	}
	remainder := a % b
	if remainder < 0 {
		remainder += b
	}
	return remainder
}

// Pow returns a ^ b.
func Pow(a, b int) int {
	switch {
	case b < 0:
		value.Fail("%d ^ %d is undefined, because the exponent is negative", a, b)
	case a == 0 && b == 0:
		value.Fail("0 ^ 0 is undefined")
	}
	// With an exponent over 32, the result overflows or depends only on parity.
	result := 1
	for range min(b, 32+b%2) {
		result = checked(int64(result)*int64(a), a, "^", b)
	}
	return result
}

func checked(result int64, a int, operator string, b int) int {
	if result != int64(int32(result)) {
		value.Overflow("%d %s %d", a, operator, b)
	}
	return int(result)
}

// complement inverts the bits of a up to the highest bit that is set.
func complement(a int) int {
	if a <= 0 {
		return 0
	}
	return a ^ (1<<bits.Len(uint(a)) - 1)
}

// shiftRight is an unsigned shift. Like TLC, it takes the distance modulo 32.
func shiftRight(a, distance int) int { return int(int32(uint32(a) >> (distance & 31))) }

func binomial(n, k int) int {
	if n < 0 || k < 0 {
		value.Fail("choose(%d, %d) is undefined, because an argument is negative", n, k)
	}
	return checked(value.Binomial(n, k), n, "choose", k)
}

// reduceFraction returns [num |-> n, den |-> d] in lowest terms.
func reduceFraction(h *heap, fraction val) val {
	num, den := h.String("num"), h.String("den")
	n, d := h.AsInt(h.Apply(fraction, num)), h.AsInt(h.Apply(fraction, den))
	divisor := n
	for rest := d; rest != 0; {
		divisor, rest = rest, divisor%rest
	}
	if divisor = max(divisor, Neg(divisor)); divisor == 1 {
		return fraction
	}
	return h.Merge(h.MapsTo(num, h.Int(Div(n, divisor))), h.MapsTo(den, h.Int(Div(d, divisor))))
}
