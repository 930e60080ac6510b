package jsonsplice

import (
	"errors"
	"io"
	"strings"
	"testing"
)

func TestEncode(t *testing.T) {
	var e Encoder
	text := func(value string) any {
		return e.Placeholder(func(w io.Writer) error {
			_, err := io.WriteString(w, value)
			return err
		})
	}
	second, first := text("[2]"), text("[1]")
	var out strings.Builder
	err := e.Encode(&out, []any{first, `{"mc.splice":0}`, map[string]string{"mc.splice": "0"}, second, first})
	if want := `[[1],"{\"mc.splice\":0}",{"mc.splice":"0"},[2],[1]]` + "\n"; err != nil || out.String() != want {
		t.Errorf("got %s, %v, want %s", &out, err, want)
	}
	if err := e.Encode(&out, e.Placeholder(func(io.Writer) error { return io.ErrShortWrite })); !errors.Is(err, io.ErrShortWrite) {
		t.Errorf("got %v, want the error of the value", err)
	}
}
