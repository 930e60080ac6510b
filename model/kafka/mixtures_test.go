package kafka

import (
	"fmt"
	"math/rand/v2"
	"reflect"
	"testing"

	"mc/internal/test/testtier"
	"mc/model"
	"mc/model/kafka/internal/catalog/catalogtest"
)

// TestMixturesFit walks at random through mixtures of protocols that no release
// has: what the cause of a failure is looked for in. Widest has the bits of
// every state.
func TestMixturesFit(t *testing.T) {
	testtier.Long(t)
	mixtures := 600
	if testing.Short() {
		mixtures = 100
	}
	r := rand.New(rand.NewPCG(1, 2))
	built := 0
	for range mixtures {
		set := catalogtest.Random(r)
		m, values, err := Template.Build(set)
		if err != nil {
			continue
		}
		built++
		if p, err := NewProtocol(values); err != nil || p.endless() != "" {
			continue
		}
		for range 4 {
			if stray := walkOutside(r, m, 120); stray != nil {
				t.Errorf("%v: Widest lacks a bit of %s", set, strayPart(reflect.ValueOf(*stray), reflect.ValueOf(*m.Widest), "State"))
				break
			}
		}
	}
	if built < mixtures/20 {
		t.Errorf("only %d of %d mixtures could be built", built, mixtures)
	}
	t.Logf("%d of %d mixtures built", built, mixtures)
}

// walkOutside takes random steps until a state has a bit that Widest lacks.
func walkOutside(r *rand.Rand, m *model.Model[State], steps int) *State {
	var s State
	m.Init(func(first State) { s = first })
	for range steps {
		var next State
		n := 0
		m.Expand(&s, model.NewSteps(func(_ model.Action, to *State) {
			if n++; r.IntN(n) == 0 {
				next = *to
			}
		}))
		if n == 0 {
			return nil
		}
		if m.Forgets != nil { // Widest is of states as they are kept
			m.Forgets.Apply(&next)
		}
		if s = next; !inside(&s, m.Widest) {
			return &s
		}
	}
	return nil
}

// strayPart names a number of s that has a bit which widest lacks.
func strayPart(s, widest reflect.Value, path string) string {
	switch s.Kind() {
	case reflect.Struct:
		for i := range s.NumField() {
			if part := strayPart(s.Field(i), widest.Field(i), path+"."+s.Type().Field(i).Name); part != "" {
				return part
			}
		}
	case reflect.Array:
		for i := range s.Len() {
			if part := strayPart(s.Index(i), widest.Index(i), fmt.Sprintf("%s[%d]", path, i)); part != "" {
				return part
			}
		}
	case reflect.Bool:
		if s.Bool() && !widest.Bool() {
			return path
		}
	default:
		if s.Uint()&^widest.Uint() != 0 {
			return fmt.Sprintf("%s, which is %d", path, s.Uint())
		}
	}
	return ""
}
