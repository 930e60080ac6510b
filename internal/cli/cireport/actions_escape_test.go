package cireport

import (
	"io"
	"strings"
	"testing"
)

func TestEscape(t *testing.T) {
	for text, want := range map[string]string{
		"::error::x":           `:\u003aerror::x`,
		"a\n \t\u00a0::x":      "a\n \t\u00a0:\\u003ax",
		"a\r:::x":              "a\r:\\u003a:x",
		"a ###[error]":         `a ###\u005berror]`,
		"a::b\n: :\n## [x] #[": "a::b\n: :\n## [x] #[",
	} {
		for cut := range text {
			var out strings.Builder
			w := Escape(&out)
			io.WriteString(w, text[:cut])
			io.WriteString(w, text[cut:])
			if out.String() != want {
				t.Errorf("%q split at %d: got %q, want %q", text, cut, out.String(), want)
			}
		}
	}
}
