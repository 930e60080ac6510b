package model

import "fmt"

// Witness is an error that explains a violation and identifies the parts of the [View] that are
// involved, so that diagrams can highlight them. A property may return any error. To return a
// Witness, call [Wrong].
type Witness struct {
	Text    string   // the explanation, in one sentence
	Lanes   []string // the participants involved, by Lane.Name
	Records []string // the records involved, by Cell.Text
	Offsets []int    // the log offsets involved
}

// Error returns w.Text.
func (w *Witness) Error() string { return w.Text }

// These types mark the arguments of [Wrong] that diagrams should highlight.
type (
	// LaneName marks an argument of [Wrong] as a participant, by the Name of its [Lane].
	LaneName string

	// RecordName marks an argument of [Wrong] as a record, by the Text of its [Cell].
	RecordName string

	// Offset marks an argument of [Wrong] as an offset in a [Log].
	Offset int
)

// composite stands for several parts of a witness, such as a set of brokers.
type composite interface{ Parts() []any }

// Wrong returns the error for a violated property, with a message that it formats as fmt.Sprintf
// does. The error is a *[Witness] that records each argument of type [LaneName], [RecordName] or
// [Offset], so that diagrams can highlight it:
//
//	model.Wrong("%s leads without %s at offset %d",
//		model.LaneName("b2"), model.RecordName("r1"), model.Offset(3))
//
// An argument can stand for several such values, as a set of brokers does. Give its type a method
// Parts() []any that returns them.
func Wrong(format string, args ...any) error {
	return NewWitness(fmt.Sprintf(format, args...), args...)
}

// NewWitness is like [Wrong] for a message that is already formatted. It records the parts that
// Wrong would record, and ignores the others.
func NewWitness(text string, parts ...any) *Witness {
	w := &Witness{Text: text}
	w.keep(parts)
	return w
}

func (w *Witness) keep(parts []any) {
	for _, p := range parts {
		switch p := p.(type) {
		case LaneName:
			w.Lanes = append(w.Lanes, string(p))
		case RecordName:
			w.Records = append(w.Records, string(p))
		case Offset:
			w.Offsets = append(w.Offsets, int(p))
		case composite:
			w.keep(p.Parts())
		}
	}
}

// AsWitness returns the [Witness] that err points to. For any other non-nil error, it returns a
// Witness that has only the error's text.
func AsWitness(err error) Witness {
	if w, ok := err.(*Witness); ok {
		return *w
	}
	return Witness{Text: err.Error()}
}
