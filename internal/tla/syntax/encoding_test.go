package syntax

import (
	"encoding/binary"
	"strings"
	"testing"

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
	var utf16 []byte
	for _, r := range "\ufeff" + module {
		utf16 = binary.LittleEndian.AppendUint16(utf16, uint16(r))
	}
	latin1 := strings.Replace(module, "\ufffd", "\xe9", 1)
	for text, isValid := range map[string]bool{module: true, string(utf16): true, latin1: false} {
		if _, err := Parse(source.NewFile("M.tla", []byte(text))); (err == nil) != isValid {
			t.Errorf("Parse(%q) returned the error %v", text, err)
		}
	}
}
