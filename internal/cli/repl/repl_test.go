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
