package traces

import (
	"encoding/json"
	"testing"
)

func TestITF(t *testing.T) {
	got := itfValue(`[a |-> {-1}, b |-> (m :> <<TRUE, "x\"}">>), c |-> <<>>, d |-> [Nat -> {1}]]`).Text(nil)
	want := `{"a":{"#set":[-1]},"b":{"#map":[["m",[true,"x\"}"]]]},"c":[],"d":{"#unserializable":"[Nat -> {1}]"}}`
	if string(got) != want {
		t.Errorf("got  %s\nwant %s", got, want)
	}
}

func FuzzValue(f *testing.F) {
	for _, text := range []string{`[a |-> {1, "x"}]`, `(m :> <<>> @@ 1 :> "\")`, `<<{>>}`, ""} {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		if got := itfValue(text).Text(nil); !json.Valid(got) {
			t.Errorf("Value(%q) = %s", text, got)
		}
	})
}
