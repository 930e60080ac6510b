package modeltest_test

import (
	"fmt"

	"mc/model"
	"mc/model/modeltest"
)

// printer stands in for the *testing.T of a test.
type printer struct{}

func (printer) Helper()                           {}
func (printer) Errorf(format string, args ...any) { fmt.Printf(format+"\n", args...) }

// The clock counts to 11, but its Widest has only the three bits of the number 7.
func Example() {
	type clock struct{ Hour uint8 }
	m := &model.Model[clock]{
		Name: "clock",
		Doc:  "A clock with twelve hours.",
		Init: func(add func(clock)) { add(clock{}) },
		Rules: []model.Rule[clock]{{
			Name: "Tick", Doc: "An hour passes.",
			Expand: func(s *clock, out *model.Steps[clock]) { out.Step().Hour = (s.Hour + 1) % 12 },
		}},
		Widest: &clock{Hour: 7},
	}
	modeltest.Conform(printer{}, m, 1000)
	fmt.Println(modeltest.Explore(m, false).Distinct, "states")
	// Output:
	// clock: in state {Hour:8}: Widest lacks a bit of modeltest_test.clock.Hour, which is 8; widen it
	// 12 states
}
