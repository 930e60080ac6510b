package traces

import (
	"encoding/json"
	"fmt"
	"math/bits"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"mc/model"
	"mc/model/transition"
)

// Named is a state as programs of others know such things, with sets, maps, lists and
// names in place of the bits that the model keeps. A file does not have it, as the types
// are needed that say so: Replay finds it.
type Named struct {
	State json.RawMessage // a record, in the notation of ITF: {"#set": ["b1"]}, {"#map": [["b1", 0]]}
	Rule  string          // that led here; empty at the start
	Picks []Pick          // its arguments
}

// Pick is one argument of an action.
type Pick struct{ Name, Value string }

// Named is the state after step i of f, which r is a replay of.
func (r *Replayed[S]) Named(m *model.Model[S], f *File, i int) (*Named, error) {
	return NamedSystem(transition.Of(m), &Replayed[transition.State]{Path: *transition.PathOf(&r.Path)}, f, i)
}

// NamedSystem is Replayed.Named for an untyped model.
func NamedSystem(m *transition.System, r *Replayed[transition.State], f *File, i int) (*Named, error) {
	if f.Source != nil {
		return f.namedVariables(i)
	}
	s := stateAt(&r.Path, i)
	n := naming{collections: m.OpenCollections}
	for _, lane := range f.Frame(i).View.Lanes {
		n.lanes = append(n.lanes, lane.Name)
	}
	text, err := n.value(nil, m.Value(s.Ptr()), "")
	if err != nil || i == 0 {
		return &Named{State: text}, err
	}
	action := r.Path.Steps[i-1].Action // The file may have the action's former name and arguments.
	rule := &m.Rules[action.Rule]
	out := &Named{State: text, Rule: rule.Name}
	for k, p := range rule.Params {
		out.Picks = append(out.Picks, Pick{p.Name, p.Text(action.Args[k])})
	}
	return out, nil
}

// naming writes parts of a state by what their types say of them.
type naming struct {
	lanes       []string
	collections bool // see transition.System.OpenCollections
}

// value goes by, in this order, what a type says itself (model.Namer), the String of a
// number, and its kind. Elements of an array whose field has the tag `name:"b%d"` are
// those of a map by such names, counted from 1, as far as they are lanes; a field with
// `name:"-"` is left out.
func (n naming) value(out []byte, v reflect.Value, tag string) ([]byte, error) {
	if t := v.Type(); n.collections && t.PkgPath() == "mc/model/small" {
		switch name, _, _ := strings.Cut(t.Name(), "["); name {
		case "Set":
			return n.set(out, v)
		case "Queue":
			return n.queue(out, v)
		}
	}
	if v.CanInterface() {
		switch known := v.Interface().(type) {
		case model.Namer:
			return n.named(out, known.Named())
		case fmt.Stringer:
			if v.Kind() != reflect.Struct && v.Kind() != reflect.Array { // whose parts say more
				return appendText(out, known.String())
			}
		}
	}
	switch {
	case v.Kind() == reflect.String:
		return appendText(out, v.String())
	case v.Kind() == reflect.Struct:
		return n.record(out, v)
	case v.Kind() == reflect.Array && tag != "":
		return n.byLane(out, v, tag)
	case v.Kind() == reflect.Array, v.Kind() == reflect.Slice:
		return n.list(out, v)
	}
	return appendValue(out, v)
}

// set writes the members of a small.Set.
func (n naming) set(out []byte, v reflect.Value) (_ []byte, err error) {
	has, _ := v.Type().MethodByName("Has")
	member, word := reflect.New(has.Type.In(1)).Elem(), v.Field(0).Uint()
	members := reflect.Zero(reflect.SliceOf(member.Type()))
	for ; word != 0; word &= word - 1 {
		member.SetUint(uint64(bits.TrailingZeros64(word)))
		members = reflect.Append(members, member)
	}
	out, err = n.items(append(out, `{"#set":`...), members, members.Len())
	return append(out, '}'), err
}

// queue writes the items of a small.Queue, the head first.
func (n naming) queue(out []byte, v reflect.Value) ([]byte, error) {
	items, length := v.Field(0), int(v.Field(1).Uint())
	if v.CanInterface() { // The methods of an item cannot be called through an unexported field.
		own := reflect.New(v.Type())
		own.Elem().Set(v)
		items = reflect.MakeSlice(reflect.SliceOf(items.Type().Elem()), length, length)
		for i := range length {
			items.Index(i).Set(own.MethodByName("At").Call([]reflect.Value{reflect.ValueOf(i)})[0])
		}
	}
	return n.items(out, items, length)
}

// named writes what a type says of itself.
func (n naming) named(out []byte, known any) ([]byte, error) {
	switch known := known.(type) {
	case model.Names:
		members := slices.Clone(known)
		slices.Sort(members)
		return appendMarked(out, "#set", slices.Compact(members))
	case map[int]int:
		pairs := [][2]int{}
		for k, v := range known {
			pairs = append(pairs, [2]int{k, v})
		}
		slices.SortFunc(pairs, func(a, b [2]int) int { return a[0] - b[0] })
		return appendMarked(out, "#map", pairs)
	}
	return n.value(out, reflect.ValueOf(known), "")
}

func (n naming) record(out []byte, v reflect.Value) (_ []byte, err error) {
	out = append(out, '{')
	first := true
	for i := range v.NumField() {
		field := v.Type().Field(i)
		if field.Name == "_" || field.Tag.Get("name") == "-" {
			continue
		}
		if !first {
			out = append(out, ',')
		}
		first = false
		out = append(strconv.AppendQuote(out, field.Name), ':')
		if out, err = n.value(out, v.Field(i), field.Tag.Get("name")); err != nil {
			return nil, err
		}
	}
	return append(out, '}'), nil
}

// byLane writes the elements of an array that the view has lanes for.
func (n naming) byLane(out []byte, v reflect.Value, tag string) (_ []byte, err error) {
	out = append(out, `{"#map":[`...)
	first := true
	for i := range v.Len() {
		name := fmt.Sprintf(tag, i+1)
		if !slices.Contains(n.lanes, name) {
			continue
		}
		if !first {
			out = append(out, ',')
		}
		first = false
		out = append(strconv.AppendQuote(append(out, '['), name), ',')
		if out, err = n.value(out, v.Index(i), ""); err != nil {
			return nil, err
		}
		out = append(out, ']')
	}
	return append(out, "]}"...), nil
}

// list writes an array. Of things that are no plain numbers, zeros at its end are places
// that are not taken, and left out.
func (n naming) list(out []byte, v reflect.Value) (_ []byte, err error) {
	end, of := v.Len(), v.Type().Elem()
	for (of.PkgPath() != "" || of.Kind() == reflect.Struct) && end > 0 && v.Index(end-1).IsZero() {
		end--
	}
	return n.items(out, v, end)
}

// items writes the elements of an array or slice before end.
func (n naming) items(out []byte, v reflect.Value, end int) (_ []byte, err error) {
	out = append(out, '[')
	for i := range end {
		if i > 0 {
			out = append(out, ',')
		}
		if out, err = n.value(out, v.Index(i), ""); err != nil {
			return nil, err
		}
	}
	return append(out, ']'), nil
}

func appendMarked(out []byte, mark string, value any) (_ []byte, err error) {
	out = append(strconv.AppendQuote(append(out, '{'), mark), ':')
	if out, err = appendJSON(out, value); err != nil {
		return nil, err
	}
	return append(out, '}'), nil
}

func appendText(out []byte, text string) ([]byte, error) { return appendJSON(out, text) }

func appendJSON(out []byte, value any) ([]byte, error) {
	text, err := json.Marshal(value)
	return append(out, text...), err
}
