// Package statejson writes the states of Go models as JSON, with sets, maps and names in the notation of traces.NamedState.
package statejson

import (
	"encoding/json"
	"fmt"
	"math/bits"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"mc/internal/base/memo"
	"mc/model"
	"mc/model/small"
	"mc/model/transition"
)

// smallPackage is the import path of the package that defines sets and queues.
var smallPackage = reflect.TypeFor[small.Set[uint8, uint8]]().PkgPath()

// Encoder writes the states of one model. It belongs to one goroutine.
type Encoder struct {
	// Known, if set, keeps the JSON of the structs within states. It saves most of
	// the work for a run of states, because a step changes few of their parts.
	Known *memo.Map[any, []byte]

	system *transition.System
	lanes  []string // the names of the lanes with which Known was filled
}

// NewEncoder returns an Encoder for a model in Go.
func NewEncoder(m *transition.System) *Encoder { return &Encoder{system: m} }

// Append appends the JSON of a state that has the given view.
func (e *Encoder) Append(out []byte, s transition.State, view model.View) ([]byte, error) {
	var lanes []string
	for _, lane := range view.Lanes {
		lanes = append(lanes, lane.Name)
	}
	if e.Known != nil && !slices.Equal(lanes, e.lanes) {
		e.Known.Clear()
	}
	e.lanes = lanes
	return e.newValue(out, e.system.Value(s.Ptr()), "")
}

// value is newValue, unless the JSON of v is known.
func (e *Encoder) value(out []byte, v reflect.Value, tag string) (_ []byte, err error) {
	if e.Known == nil || v.Kind() != reflect.Struct || !v.CanInterface() {
		return e.newValue(out, v, tag)
	}
	key := v.Interface()
	if text, known := e.Known.Get(key); known {
		return append(out, text...), nil
	}
	start := len(out)
	if out, err = e.newValue(out, v, tag); err != nil {
		return nil, err
	}
	e.Known.Put(key, slices.Clone(out[start:]), int(v.Type().Size())+len(out)-start)
	return out, nil
}

// namer is a part of a state that defines its own JSON form. model.Names describes the method.
type namer interface{ Named() any }

// newValue goes by, in this order, what a type says itself (namer), the String of a
// number, and its kind. Elements of an array whose field has the tag `name:"b%d"` are
// those of a map by such names, counted from 1, as far as they are lanes; a field with
// `name:"-"` is left out.
func (e *Encoder) newValue(out []byte, v reflect.Value, tag string) ([]byte, error) {
	if t := v.Type(); e.system.OpenCollections && t.PkgPath() == smallPackage {
		switch name, _, _ := strings.Cut(t.Name(), "["); name {
		case "Set":
			return e.set(out, v)
		case "Queue":
			return e.queue(out, v)
		}
	}
	if v.CanInterface() {
		switch known := v.Interface().(type) {
		case namer:
			return e.named(out, known.Named())
		case fmt.Stringer:
			if v.Kind() != reflect.Struct && v.Kind() != reflect.Array { // whose parts say more
				return appendJSON(out, known.String())
			}
		}
	}
	switch {
	case v.Kind() == reflect.Struct:
		return e.record(out, v)
	case v.Kind() == reflect.Array && tag != "":
		return e.byLane(out, v, tag)
	case v.Kind() == reflect.Array, v.Kind() == reflect.Slice:
		return e.list(out, v)
	}
	return AppendScalar(out, v)
}

// set writes the members of a small.Set.
func (e *Encoder) set(out []byte, v reflect.Value) (_ []byte, err error) {
	has, _ := v.Type().MethodByName("Has")
	member, word := reflect.New(has.Type.In(1)).Elem(), v.Field(0).Uint()
	members := reflect.Zero(reflect.SliceOf(member.Type()))
	for ; word != 0; word &= word - 1 {
		member.SetUint(uint64(bits.TrailingZeros64(word)))
		members = reflect.Append(members, member)
	}
	out, err = e.items(append(out, `{"#set":`...), members, members.Len())
	return append(out, '}'), err
}

// queue writes the items of a small.Queue, the head first.
func (e *Encoder) queue(out []byte, v reflect.Value) ([]byte, error) {
	items, length := v.Field(0), int(v.Field(1).Uint())
	if v.CanInterface() { // The methods of an item cannot be called through an unexported field.
		own := reflect.New(v.Type())
		own.Elem().Set(v)
		items = reflect.MakeSlice(reflect.SliceOf(items.Type().Elem()), length, length)
		for i := range length {
			items.Index(i).Set(own.MethodByName("At").Call([]reflect.Value{reflect.ValueOf(i)})[0])
		}
	}
	return e.items(out, items, length)
}

// named writes what a type says of itself.
func (e *Encoder) named(out []byte, known any) ([]byte, error) {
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
	// Unlike a state, the value may have parts that cannot be compared.
	uncached := Encoder{system: e.system, lanes: e.lanes}
	return uncached.value(out, reflect.ValueOf(known), "")
}

func (e *Encoder) record(out []byte, v reflect.Value) (_ []byte, err error) {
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
		if out, err = e.value(out, v.Field(i), field.Tag.Get("name")); err != nil {
			return nil, err
		}
	}
	return append(out, '}'), nil
}

// byLane writes the elements of an array that the view has lanes for.
func (e *Encoder) byLane(out []byte, v reflect.Value, tag string) (_ []byte, err error) {
	out = append(out, `{"#map":[`...)
	first := true
	for i := range v.Len() {
		name := fmt.Sprintf(tag, i+1)
		if !slices.Contains(e.lanes, name) {
			continue
		}
		if !first {
			out = append(out, ',')
		}
		first = false
		out = append(strconv.AppendQuote(append(out, '['), name), ',')
		if out, err = e.value(out, v.Index(i), ""); err != nil {
			return nil, err
		}
		out = append(out, ']')
	}
	return append(out, "]}"...), nil
}

// list writes an array. Of things that are no plain numbers, zeros at its end are places
// that are not taken, and left out.
func (e *Encoder) list(out []byte, v reflect.Value) (_ []byte, err error) {
	end, of := v.Len(), v.Type().Elem()
	for (of.PkgPath() != "" || of.Kind() == reflect.Struct) && end > 0 && v.Index(end-1).IsZero() {
		end--
	}
	return e.items(out, v, end)
}

// items writes the elements of an array or slice before end.
func (e *Encoder) items(out []byte, v reflect.Value, end int) (_ []byte, err error) {
	out = append(out, '[')
	for i := range end {
		if i > 0 {
			out = append(out, ',')
		}
		if out, err = e.value(out, v.Index(i), ""); err != nil {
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

func appendJSON(out []byte, value any) ([]byte, error) {
	text, err := json.Marshal(value)
	return append(out, text...), err
}

// AppendScalar appends a boolean, an integer or a string.
func AppendScalar(out []byte, v reflect.Value) ([]byte, error) {
	switch v.Kind() {
	case reflect.Bool:
		return strconv.AppendBool(out, v.Bool()), nil
	case reflect.Int8, reflect.Int16, reflect.Int32, reflect.Int64, reflect.Int:
		return strconv.AppendInt(out, v.Int(), 10), nil
	case reflect.Uint8, reflect.Uint16, reflect.Uint32, reflect.Uint64, reflect.Uint:
		return strconv.AppendUint(out, v.Uint(), 10), nil
	case reflect.String:
		return appendJSON(out, v.String())
	}
	return nil, fmt.Errorf("a state contains a %s; only booleans, integers, strings, arrays and structs are supported", v.Kind())
}
