package page

import "io"

// Draft receives a page in place of its text. A command passes it to a public function that
// prints a result, and then extends the page. The type Page thus stays out of the public API.
type Draft struct {
	Page
	Labels  Labels   // for a check or a simulation
	Outline *Outline // for a trace; these steps replace the model's
}

// Write adds text to the steps of the page. It cannot fail.
func (d *Draft) Write(text []byte) (int, error) {
	d.Steps += string(text)
	return len(text), nil
}

// DraftOf returns w if it is a draft, or else an empty draft.
func DraftOf(w io.Writer) *Draft {
	if d, ok := w.(*Draft); ok {
		return d
	}
	return new(Draft)
}

// Capture returns the page that a function prints with these options.
func Capture[O any](print func(io.Writer, O) error, options O, labels Labels) *Page {
	d := &Draft{Labels: labels}
	_ = print(d, options) // A draft cannot fail.
	return &d.Page
}
