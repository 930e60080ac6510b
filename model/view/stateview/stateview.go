// Package stateview describes the states of a trace for display. A [Ledger] decides which records
// are committed, deleted and lost. The text and SVG printers draw its [Grid].
//
// The explorer and the HTML export share two scripts.
// picture.js draws the animated cluster picture that a [Painter] describes. stateview.js
// shows a TLA+ trace as a list of steps, and its state as a foldable tree.
//
// The scripts are ES modules without imports. Their top-level names start with "pic" and "sv",
// except for the exported ones, so that a page can concatenate them with other scripts.
package stateview

import "embed"

// Files holds the scripts and their style sheets.
//
//go:embed stateview.js stateview.css picture.js picture.css
var Files embed.FS

// Watch is an expression with its value after each step of a trace, starting with the initial state.
type Watch struct {
	Text   string  `json:"text"`
	Error  string  `json:"error,omitempty"` // why the expression has no values
	Values []Value `json:"values,omitempty"`
	Other  []Value `json:"-"` // the values in the second run of a comparison
}

// Range is the steps of a trace from From to Until, inclusive. Step 0 is the initial state.
type Range struct{ From, Until int }

// NoStep is the Error of an expression with primes in the initial state.
const NoStep = "no step leads to the initial state"

// Value is the text of a value, or the reason why there is none.
type Value struct {
	Text  string `json:"text,omitempty"`
	Error string `json:"error,omitempty"`
}
