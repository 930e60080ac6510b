package mctest

import "testing"

const outerName, innerName = "Outer", "Inner"

type (
	outerDriver        struct{}
	innerDriver[T any] struct{}
)

func (*outerDriver) follow(step Step) error { return refuseUnless(step.Action == outerName) }

func (innerDriver[T]) follow(step Step) error { return followInner(step) }

func followInner(step Step) error { return refuseUnless(step.Action == innerName) }

func refuseUnless(known bool) error {
	if !known {
		panic("unknown action")
	}
	return nil
}

// Other literals in a driver's file, such as the name of a subtest, must not decide its names.
func TestNamesInSource(t *testing.T) {
	for i, c := range []struct {
		apply        func(Step) error
		inner, outer bool
	}{
		{new(outerDriver).follow, false, true},
		{innerDriver[int]{}.follow, true, true},
		{followInner, true, true},
		{func(step Step) error { return followInner(step) }, true, true},
		{func(step Step) error { return refuseUnless(step.Action == "Outer" && followInner(step) == nil) }, false, true},
		{func(step Step) error { return refuseUnless(step.Action == "Inner") }, true, false},
	} {
		if inner, outer := sourceOf(c.apply).mentions([]string{"Inner"}, []string{"Outer"}); inner != c.inner || outer != c.outer {
			t.Errorf("driver %d: got inner %v and outer %v", i, inner, outer)
		}
	}
}
