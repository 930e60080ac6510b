package syntax

import (
	"strings"
	"testing"

	"golang.org/x/text/encoding/unicode"

	"mc/internal/tla/source"
)

func TestReplacementCharacterInString(t *testing.T) {
	const module = "---- MODULE M ----\nA == \"\ufffd\"\n===="
	utf16, err := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().String(module)
	if err != nil {
		t.Fatal(err)
	}
	latin1 := strings.Replace(module, "\ufffd", "\xe9", 1)
	for text, isValid := range map[string]bool{module: true, utf16: true, latin1: false} {
		if _, err := Parse(source.NewFile("M.tla", []byte(text))); (err == nil) != isValid {
			t.Errorf("Parse(%q) returned the error %v", text, err)
		}
	}
}
