package transition_test

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"reflect"
	"regexp"
	"slices"
	"testing"

	"mc/model"
	"mc/model/transition"
)

// counters has a size that is not a multiple of the word size.
type counters [11]uint8

// newModel increments counters. Its rule has more successors than fit in a batch.
func newModel() *model.Model[counters] {
	return &model.Model[counters]{
		Name: "counters",
		Init: func(add func(counters)) { add(counters{}); add(counters{10: 1}) },
		Rules: []model.Rule[counters]{{Name: "Add", Params: []model.Param{{Name: "i"}, {Name: "n"}},
			Expand: func(_ *counters, out *model.Steps[counters]) {
				for i := range uint8(22) {
					out.Step(i/2, 1+i%2)[i/2] += 1 + i%2
				}
			}}},
		Within:     func(s *counters) bool { return s[10] < 3 },
		Canonical:  func(s *counters) { slices.Sort(s[:]) },
		Forgets:    &model.Forgetting[counters]{Apply: func(s *counters) { s[0] = 0 }},
		Properties: []model.Property[counters]{model.Invariant("p", "", func(*counters) error { return nil })},
	}
}

func random(r *rand.Rand) (s counters) {
	for range 4 {
		s[r.IntN(len(s))]++
	}
	return s
}

func TestSuccessors(t *testing.T) {
	m, r := newModel(), rand.New(rand.NewPCG(1, 1))
	for reduction, normalize := range []func(*counters){transition.Exact: func(*counters) {}, transition.Forget: m.Forgets.Apply, transition.Symmetry: m.Canonical} {
		g := transition.Of(m).NewStepper(transition.Reduction(reduction))
		for range 20 {
			from, i := random(r), uint8(0)
			err := g.Successors(transition.PtrOf(&from), func(st *transition.Step) {
				want := from
				want[i/2] += 1 + i%2
				normal := want
				normalize(&normal)
				if st.Within() != m.Within(&normal) || *transition.As[counters](st.Normal()) != normal ||
					*transition.As[counters](st.State) != want || st.Action.Args != (model.Args{i / 2, 1 + i%2}) {
					t.Errorf("reduction %d: successor %d of %v is wrong", reduction, i, from)
				}
				i++
			})
			if err != nil || i != 22 {
				t.Fatalf("%d successors, error %v", i, err)
			}
		}
		from, visit := transition.PtrOf(new(counters)), func(st *transition.Step) { st.Within() }
		if n := testing.AllocsPerRun(10, func() { _ = g.Successors(from, visit) }); n != 0 {
			t.Errorf("Successors allocates %v times", n)
		}
	}
}

func TestRunTimeStateSize(t *testing.T) {
	for _, size := range []int{1, 7, 8, 100} {
		sys := transition.NewSystem(reflect.ArrayOf(size, reflect.TypeFor[uint8]()))
		sys.Rules = []transition.Rule{{Name: "Add", Expand: func(_ transition.Ptr, out *transition.Steps) { sys.Bytes(out.Step())[size-1]++ }}}
		from := slices.Repeat([]byte{5}, size)
		after, ok := sys.Successor(transition.PtrOf(&from[0]), model.Action{})
		if from[size-1]++; !ok || after != sys.State(transition.PtrOf(&from[0])) {
			t.Errorf("size %d: the successor is %x", size, after.Words())
		}
	}
}

func TestErrors(t *testing.T) {
	const site = `: panic: boom \(.*TestErrors.*, line \d+\)$`
	var armed bool
	boom := func(when bool) {
		if armed && when {
			panic("boom")
		}
	}
	first := func(sys *transition.System, do func(*transition.Steps)) {
		expand := sys.Rules[0].Expand
		sys.Rules[0].Expand = func(s transition.Ptr, out *transition.Steps) { expand(s, out); do(out) }
	}
	for want, edit := range map[string]func(*transition.System){
		"Init" + site:                    func(sys *transition.System) { sys.Init = func(func(transition.Ptr)) { boom(true) } },
		"action Add in state <0>" + site: func(sys *transition.System) { first(sys, func(*transition.Steps) { boom(true) }) },
		"Within in the initial state <0>" + site: func(sys *transition.System) {
			sys.Within = func(transition.Ptr) bool { boom(true); return true }
		},
		"Forgets in a step to state <2>" + site: func(sys *transition.System) {
			sys.Forgets.Apply = func(s transition.Ptr) { boom(sys.Bytes(s)[0] == 2) }
		},
		"property p in a step to state <1>" + site: func(sys *transition.System) {
			sys.Properties[0].State = func(s transition.Ptr) error { boom(sys.Bytes(s)[0] == 1); return nil }
		},
		"action Add: the encoding is too small: the log": func(sys *transition.System) {
			first(sys, func(out *transition.Steps) {
				if armed {
					out.Overflow("the log")
				}
			})
		},
	} {
		sys := transition.Of(newModel())
		sys.Render = func(s transition.Ptr) string { return fmt.Sprintf("<%d>", sys.Bytes(s)[0]) }
		edit(sys)
		g, visited := sys.NewStepper(transition.Forget), 0
		visit := func(st *transition.Step) {
			visited++
			st.Within()
			_, _ = g.DecidedIn(&sys.Properties[0], st.State)
		}
		armed = true
		var got *transition.Error
		if err := errors.Join(g.Initial(visit), g.Successors(sys.New(), visit)); !errors.As(err, &got) || !regexp.MustCompile("^"+want).MatchString(got.Detail) {
			t.Errorf("got %v, want %s", err, want)
		}
		armed, visited = false, 0
		if err := g.Successors(sys.New(), func(*transition.Step) { g.Abandon() }); err != transition.ErrAbandoned {
			t.Errorf("Abandon gives %v", err)
		}
		if err := g.Successors(sys.New(), visit); err != nil || visited != 22 {
			t.Errorf("after %q: %d successors, error %v", want, visited, err)
		}
	}
}

func TestSetAgainstMap(t *testing.T) {
	for _, keyed := range []bool{false, true} {
		sys, r := transition.Of(newModel()), rand.New(rand.NewPCG(2, 2))
		if keyed {
			sys.KeyWords, sys.Key = 1, func(s transition.Ptr, key []uint64) {
				for _, b := range sys.Bytes(s)[:8] {
					key[0] = key[0]<<4 | uint64(b)
				}
			}
		}
		set, numbers := sys.NewSet(), map[counters]int{}
		var paths []model.Path[counters]
		for i := range 5000 {
			s, parent, a := random(r), r.IntN(len(paths)+1)-1, model.Action{Rule: uint16(i)}
			key := s
			if keyed {
				clear(key[8:])
			}
			want, known := numbers[key]
			if n, ok := set.Find(transition.PtrOf(&s)); ok != known || ok && n != want {
				t.Fatalf("Find(%v) = %d, %t", s, n, ok)
			}
			if !known {
				path := model.Path[counters]{Start: s}
				if parent >= 0 {
					path = paths[parent]
					path.Steps = append(slices.Clone(path.Steps), model.Transition[counters]{Action: a, After: s})
				}
				want, numbers[key], paths = len(paths), len(paths), append(paths, path)
			}
			n, added := set.Add(transition.PtrOf(&s), parent, a)
			if path := set.Path(n); n != want || added == known || !reflect.DeepEqual(transition.TypedPath[counters](&path), &paths[n]) {
				t.Fatalf("Add(%v) = %d, %t, with path %v", s, n, added, path)
			}
		}
	}
}

func TestWorkersInheritChanges(t *testing.T) {
	sys := transition.Of(newModel())
	sys.NewWorker = func() *transition.System { return transition.Of(newModel()) }
	changed, err := sys.Edit(func(sys *transition.System) { sys.Doc = "edited" }).Without("Add")
	if err != nil {
		t.Fatal(err)
	}
	if w := changed.ForWorker(); w == changed || w.Doc != "edited" || len(w.Rules) != 0 || len(sys.ForWorker().Rules) != 1 {
		t.Errorf("the worker has Doc %q and %d rules", w.Doc, len(w.Rules))
	}
}

// The conversions are safe only while Init is the one field that depends on the
// size of a state.
func TestModelHoldsStatesByPointer(t *testing.T) {
	seen := map[reflect.Type]bool{reflect.TypeFor[*counters](): true}
	var byValue []string
	var walk func(reflect.Type, string)
	walk = func(typ reflect.Type, path string) {
		if typ == reflect.TypeFor[counters]() {
			byValue = append(byValue, path)
		}
		if seen[typ] {
			return
		}
		seen[typ] = true
		defer delete(seen, typ)
		switch typ.Kind() {
		case reflect.Pointer, reflect.Slice, reflect.Array, reflect.Map:
			walk(typ.Elem(), path)
		case reflect.Struct:
			for f := range typ.Fields() {
				walk(f.Type, path+"."+f.Name)
			}
		case reflect.Func:
			for _, operand := range slices.AppendSeq(slices.Collect(typ.Ins()), typ.Outs()) {
				walk(operand, path)
			}
		}
	}
	walk(reflect.TypeFor[model.Template[counters]](), "Template")
	if !slices.Equal(byValue, []string{"Template.New.Init"}) {
		t.Errorf("these fields hold states by value: %v", byValue)
	}
	for f := range reflect.TypeFor[model.Template[counters]]().Fields() {
		if _, ok := reflect.TypeFor[transition.Template]().FieldByName(f.Name); f.IsExported() && !ok {
			t.Errorf("core.Template lacks the field %s", f.Name)
		}
	}
}
