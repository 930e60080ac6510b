package repl

import (
	"io"
	"strings"
	"testing"
)

func TestEditing(t *testing.T) {
	var r Reader
	r.edit(strings.NewReader("x ∈ S\r\x1b[A!\rabc\x03d\r\x04"), io.Discard)
	for _, want := range []struct {
		line string
		err  error
	}{{"x ∈ S", nil}, {"x ∈ S!", nil}, {"", ErrDiscarded}, {"d", nil}, {"", io.EOF}} {
		if line, err := r.editedLine("> "); line != want.line || err != want.err {
			t.Errorf("got %q, %v; want %q, %v", line, err, want.line, want.err)
		}
	}
}

// waitingInput fails the test if it is read, as a pipe whose writer awaits an answer would block.
type waitingInput struct{ t *testing.T }

func (w waitingInput) Read([]byte) (int, error) {
	w.t.Error("the scanner waits for input beyond the first line")
	return 0, io.EOF
}

func TestScannerDoesNotWaitAfterALine(t *testing.T) {
	for input, want := range map[string]string{"\n": "", "1\n": "1", "é\n": "é", "\ufeff1\r\n": "1", "\xff\xfe1\x00\n\x00": "1"} {
		lines := NewScanner(io.MultiReader(strings.NewReader(input), waitingInput{t}))
		if !lines.Scan() || lines.Text() != want {
			t.Errorf("the first line of %q is %q, want %q", input, lines.Text(), want)
		}
	}
}
