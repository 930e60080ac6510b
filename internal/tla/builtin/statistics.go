package builtin

import (
	"math"
	"strconv"

	"mc/internal/tla/value"
)

// chiSquare reports whether Pearson's test accepts that the observed counts follow the
// expected frequencies. The significance level is a decimal number in a string.
func chiSquare(h *heap, expected, observed, significance val, _ Operator) val {
	level, err := strconv.ParseFloat(stringOf(h, significance), 64)
	if err != nil || !(level > 0 && level <= 0.5) {
		h.Mismatch(`a significance level above "0" and at most "0.5"`, significance)
	}
	frequencies, total := counts(h, expected, 1)
	seen, samples := counts(h, observed, 0)
	if len(frequencies) < 2 || len(frequencies) != len(seen) {
		value.Fail("ChiSquare needs two functions with the same number of values, and at least two values")
	}
	statistic := 0.0
	for i, n := range seen {
		want := frequencies[i] * samples / total
		statistic += (n - want) * (n - want) / want
	}
	return value.Bool(!(chiSquareTail(statistic, len(seen)-1) < level))
}

func counts(h *heap, f val, least int) (numbers []float64, sum float64) {
	for _, v := range h.Values(f) {
		if h.AsInt(v) < least {
			h.Mismatch("a count of at least "+strconv.Itoa(least), v)
		}
		numbers, sum = append(numbers, float64(h.AsInt(v))), sum+float64(h.AsInt(v))
	}
	return numbers, sum
}

// chiSquareTail returns the probability that a chi-square variable exceeds x. It uses the
// recurrence Q(a+1, y) = Q(a, y) + y^a e^-y / Gamma(a+1) of the incomplete gamma function.
func chiSquareTail(x float64, degrees int) float64 {
	y := x / 2
	a, tail := 1.0, math.Exp(-y)
	if degrees%2 == 1 {
		a, tail = 0.5, math.Erfc(math.Sqrt(y))
	}
	for ; 2*a < float64(degrees); a++ {
		logGamma, _ := math.Lgamma(a + 1)
		tail += math.Exp(a*math.Log(y) - y - logGamma)
	}
	return tail
}
