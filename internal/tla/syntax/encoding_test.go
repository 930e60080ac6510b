package syntax

import (
	"strings"
	"testing"

	"golang.org/x/text/encoding/unicode"

	"mc/internal/tla/source"
)

func TestAnotherEncodingIsHarmlessOnlyInComments(t *testing.T) {
	module := func(body string) string { return "caf\xe9\n---- MODULE M ----\n" + body + "\n====\ncaf\xe9" }
	for text, place := range map[string]string{
		module("A == 1 \\* caf\xe9\n(* 5 \x80 *)"):          "",
		module("A == \"caf\xe9\" = \"caf\xe8\""):            "M.tla:3:10",
		module("caf\xe9 == 1"):                              "M.tla:3:4",
		strings.Join(strings.Split(module(""), ""), "\x00"): "M.tla:1:1",
	} {
		_, err := Parse(source.NewFile("M.tla", []byte(text)))
		isRefused := err != nil && strings.HasPrefix(err.Error(), place) && strings.Contains(err.Error(), "save the file as UTF-8")
		if place == "" && err != nil || place != "" && !isRefused {
			t.Errorf("%q: got %v, want an error at %q", text, err, place)
		}
	}
}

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
