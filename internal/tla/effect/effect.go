// Package effect implements the operators that do more than compute a value from their
// arguments, and the other operators of their modules.
//
// A [Runtime] holds what all evaluations of one model share. A [Worker] holds the registers
// of one goroutine, and its view of the search. Files are written and commands are run only
// while the model is loaded, or while a search calls the worker (see transition.Status.Live).
// The ALIAS may also write files, if [Alias] says so.
//
// Operators report errors like package value, by a panic with a *value.Error.
package effect

import (
	"mc/internal/tla/value"
)

// Set is a set of effects.
type Set uint16

// The effects.
const (
	Print    Set = 1 << iota // writes to the output
	Read                     // reads a file
	Environ                  // reads an environment variable
	Random                   // makes a random choice
	Clock                    // reads the time of day
	Write                    // writes a file
	Run                      // runs a command
	Register                 // reads or changes a register
	Progress                 // reads the counters of the search
	Level                    // reads the level of a state
	Path                     // reads the step or the states that have led to a state
	Assign                   // changes a register; it occurs only with Register

	// Position has the effects that read the place of a state in its behavior.
	Position = Level | Path
	// LevelConstant has the effects whose results are the same throughout a level of a breadth-first search.
	LevelConstant = Level | Register

	// Varying has the effects with which a definition is not constant. TLC evaluates a
	// constant definition only once, even if it has other effects.
	Varying = Run | Register | Progress | Position
)

// These aliases shorten the signatures in this package.
type (
	heap = value.Heap
	val  = value.Value
)

// Op describes an operator.
type Op struct {
	Effects Set
	Func    func(*Call) value.Value
}

// Call is one application of an operator.
type Call struct {
	*Worker
	Heap   *value.Heap
	Args   [4]value.Value
	State  []value.Value // the unprimed variables; some may be value.None
	Primes int           // the number of primes around the call
	Stream *Stream
	Quiet  bool // the evaluation repeats an earlier one, for a diagnostic

	op string
}

// Apply evaluates the named operator.
func (c *Call) Apply(name string, op Op) value.Value {
	c.op = name
	defer c.Heap.Repay(c.Heap.Borrowed())
	return op.Func(c)
}

// text returns an argument that must be a string.
func (c *Call) text(i int) string { return textOf(c.Heap, c.Args[i]) }

func textOf(h *heap, v val) string {
	if h.Kind(v) != value.KindString {
		h.Mismatch("a string", v)
	}
	return h.Text(v)
}

// The operators that other packages treat specially.
const (
	Get            = "TLC!TLCGet"
	AssertError    = "TLCExt!AssertError"
	Cache          = "TLCExt!TLCCache"
	Environment    = "IOUtils!IOEnv"
	EnvironmentAt  = "IOUtils!IOEnv[]"   // IOEnv[name]
	EnvironmentHas = "IOUtils!IOEnv has" // name \in DOMAIN IOEnv
	ReadLog        = "Json!ndJsonDeserialize"
	Track          = "_Possible!_Track"
)

// Lookup returns the operator with a name of the form "Module!Name".
func Lookup(name string) (Op, bool) {
	op, ok := operators[name]
	return op, ok
}

var operators = map[string]Op{
	Get:                 {Register | Progress | Position, get},
	"TLC!TLCSet":        {Register | Assign, set},
	"TLC!JavaTime":      {Clock, javaTime},
	"TLC!RandomElement": {Random, randomElement},

	"Randomization!RandomSubset":           {Random, randomSubset},
	"Randomization!RandomSetOfSubsets":     {Random, randomSetOfSubsets},
	"Randomization!TestRandomSetOfSubsets": {Random, testRandomSetOfSubsets},

	AssertError:              {},
	Cache:                    {},
	"TLCExt!TLCGetOrDefault": {Register, getOrDefault},
	"TLCExt!Trace":           {Position, trace},
	"TLCExt!CounterExample":  {Progress, counterexample},
	"TLCExt!ToTrace":         {0, toTrace},
	"TLCExt!TLCModelValue":   {0, func(c *Call) val { return c.Heap.Model(c.text(0)) }},
	"TLCExt!TLCFP":           {0, func(c *Call) val { return c.Heap.Int(int(int32(c.Heap.Hash(c.Heap.Intern(c.Args[0]))))) }},
	"TLCExt!PickSuccessor":   {0, pickSuccessor},
	Track:                    {Register | Assign, track},
	"_Possible!_Counts":      {Register, func(c *Call) val { return c.possibleCounts() }},

	"Json!ToJson":          {0, toJSON},
	"Json!ToJsonArray":     {0, toJSONArray},
	jsonObject:             {0, toJSONObject},
	jsonObjectOfTuple:      {0, tupleToJSON},
	jsonObjectOfFunction:   {0, functionToJSON},
	"Json!JsonDeserialize": {Read, jsonDeserialize},
	ReadLog:                {Read, ndJSONDeserialize},
	"Json!JsonSerialize":   {Write, jsonSerialize},
	"Json!ndJsonSerialize": {Write, ndJSONSerialize},

	"CSV!CSVRead":        {Read, csvRead},
	"CSV!CSVRecords":     {Read, csvRecords},
	"CSV!CSVWrite":       {Write, csvWrite},
	"CSV!CSVWriteRecord": {Write, csvWriteRecord},

	Environment:                 {Environ, environment},
	EnvironmentAt:               {Environ, environmentAt},
	EnvironmentHas:              {Environ, environmentHas},
	"IOUtils!atoi":              {0, atoi},
	"IOUtils!zeroPadN":          {0, zeroPad},
	"IOUtils!IOSerialize":       {Write, ioSerialize},
	"IOUtils!IODeserialize":     {Read, ioDeserialize},
	"IOUtils!Serialize":         {Write, serialize},
	"IOUtils!Deserialize":       {Read, deserialize},
	"IOUtils!IOExec":            {Run, func(c *Call) val { return c.run(value.EmptyTuple, c.Args[0], value.None) }},
	"IOUtils!IOEnvExec":         {Run, func(c *Call) val { return c.run(c.Args[0], c.Args[1], value.None) }},
	"IOUtils!IOExecTemplate":    {Run, func(c *Call) val { return c.run(value.EmptyTuple, c.Args[0], c.Args[1]) }},
	"IOUtils!IOEnvExecTemplate": {Run, func(c *Call) val { return c.run(c.Args[0], c.Args[1], c.Args[2]) }},
}

// Record returns the record with the given names and values, which alternate.
// A value is a value.Value, a string, a bool or an integer.
func Record(h *value.Heap, fields ...any) value.Value {
	base := h.Begin()
	for _, field := range fields {
		switch field := field.(type) {
		case val:
			h.Push(field)
		case string:
			h.Push(h.String(field))
		case bool:
			h.Push(value.Bool(field))
		case int:
			h.Push(h.Int(field))
		case uint64:
			h.Push(h.Int(int(min(field, 1<<31-1))))
		}
	}
	return endFunction(h, base)
}

// endFunction is Heap.EndPairs for a function that may be empty.
func endFunction(h *heap, base int) val {
	if len(h.Pushed(base)) == 0 {
		return value.EmptyTuple
	}
	return h.EndPairs(base)
}
