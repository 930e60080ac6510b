package logbundle

import (
	"encoding/json"
	"fmt"
	"testing"
	"unicode/utf16"

	"pgregory.net/rapid"

	"mc/internal/test/proptest"
)

func TestRecordAgreesWithJSONPackage(t *testing.T) {
	text := rapid.OneOf(rapid.String(), rapid.StringOf(rapid.SampledFrom([]rune("\"\\{}[],:u0\n😀"))))
	proptest.Check(t, func(t *rapid.T) {
		want, other := text.Draw(t, "message"), text.Draw(t, "other")
		var escaped []byte
		for _, unit := range utf16.Encode([]rune(want)) {
			escaped = fmt.Appendf(escaped, `\u%04x`, unit)
		}
		for _, value := range []any{want, json.RawMessage(`"` + string(escaped) + `"`)} {
			b, err := json.Marshal(map[string]any{"a": []any{other, nil, -1.5}, "b": map[string]any{"message": other}, "message": value, "z": true})
			must(err)
			if _, ok := new(record).scan(b[:rapid.IntRange(0, len(b)-1).Draw(t, "cut")], fieldCount, 0, false); ok {
				t.Fatal("an incomplete object was accepted")
			}
			var r record
			rest, ok := r.scan(b, fieldCount, 0, false)
			if got := string(unescape(r.values[messageField])); !ok || len(rest) > 0 || got != want {
				t.Fatalf("message = %q, want %q", got, want)
			}
		}
	})
}
