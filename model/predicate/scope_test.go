package predicate

import (
	"strings"
	"testing"

	"mc/model/transition"
)

func TestValuesAlongATrace(t *testing.T) {
	var trace []transition.State
	for _, s := range []town{{Mayor: 3}, {Mayor: 1, Open: 0b101}, {Mayor: 1, Open: 0b100}} {
		s.N[0], s.N[2] = uint8(len(trace)), 7
		trace = append(trace, transition.StateOf(&s))
	}
	words := townWords()
	words.Memory = nil // A trace needs no room for its history.
	for text, want := range map[string]string{
		"mayor":                               "none | inn | inn",
		"mayor = inn":                         "false | true | true",
		"open":                                "{} | {h1, h3} | {h3}",
		"n(h1) + 1":                           "1 | 2 | 3",
		"n(m)":                                "() | (h1: 1, h3: unknown) | (h3: unknown)",
		"n(m) = 1":                            "false | true | false",
		"open changes":                        "true | true",
		"once h1 in open later n(h1) != most": "false | true | false",
		"once h1 in open later true":          "false | true | true",
	} {
		x, err := NewScope(words, map[string]string{"h2": "inn"}).Compile("", text)
		if err != nil {
			t.Fatal(err)
		}
		var values []string
		for i := range len(trace) + 1 - x.States {
			if x.Follow != nil {
				x.Follow(trace[:i+1])
			}
			value, _ := x.Value(trace[i].Ptr(), trace[i+x.States-1].Ptr())
			values = append(values, value)
		}
		if got := strings.Join(values, " | "); got != want {
			t.Errorf("%s: got %s, want %s", text, got, want)
		}
	}
}
