package itf

import (
	"encoding/json"
	"strings"
	"testing"

	"mc/internal/test/itfcheck"
	"mc/model"
	"mc/traces"
)

// valuesTrace returns a TLA+ trace in which the variable v has the values in turn.
func valuesTrace(values ...string) *traces.File {
	f := &traces.File{MC: "test", Model: "M", Source: &traces.Source{}, Constants: map[string]string{}, Verdict: model.Holds, Steps: []traces.Event{}}
	for i, value := range values {
		if i > 0 {
			f.Steps = append(f.Steps, traces.Event{Rule: "Next", Action: "Next"})
		}
		f.Frame(i).State = single("v", text(value)).Text(nil)
	}
	return f
}

func TestOneFormPerPlace(t *testing.T) {
	for _, c := range [][2][]string{
		{{`<<>>`, `<<"a">>`}, {`[]`, `["a"]`}},
		{{`<<>>`, `<<"a">>`, `(2 :> "b")`}, {`{"#map":[]}`, `{"#map":[[1,"a"]]}`, `{"#map":[[2,"b"]]}`}},
		{{`<<>>`, `[k |-> TRUE]`}, {`{"#map":[]}`, `{"#map":[["k",true]]}`}},
		{{`[k |-> 1]`, `("k" :> 1 @@ "l-1" :> 2)`}, {`{"#map":[["k",1]]}`, `{"#map":[["k",1],["l-1",2]]}`}},
		{{`[from |-> <<>>, q |-> <<>>]`, `[from |-> (a :> 1), q |-> <<>>]`}, {`{"from_":{"#map":[]},"q":[]}`, `{"from_":{"#map":[["a",1]]},"q":[]}`}},
		{{`(a :> <<>> @@ b :> (0 :> 0))`}, {`{"#map":[["a",{"#map":[]}],["b",{"#map":[[0,0]]}]]}`}},
		{{`<<<<>>>>`, `<<<<>>, (0 :> 0)>>`}, {`[{"#map":[]}]`, `[{"#map":[]},{"#map":[[0,0]]}]`}},
		{{`{<<[k |-> 1], <<2>>>>}`}, {`{"#set":[[{"k":1},[2]]]}`}},
		{{`{a, "a", b}`}, {`{"#set":["a_OF_MODEL_VALUE","a","b"]}`}},
	} {
		text := itfText(t, valuesTrace(c[0]...))
		if err := itfcheck.Trace([]byte(text)); err != nil {
			t.Errorf("%v: %v", c[0], err)
		}
		var d struct{ States []struct{ V json.RawMessage } }
		if err := json.Unmarshal([]byte(text), &d); err != nil {
			t.Fatal(err)
		}
		for i, want := range c[1] {
			got := strings.Join(strings.Fields(string(d.States[i].V)), "")
			for _, n := range []string{"0", "1", "2"} {
				got = strings.ReplaceAll(got, `{"#bigint":"`+n+`"}`, n)
			}
			if got != want {
				t.Errorf("%v, state %d: got %s, want %s", c[0], i, got, want)
			}
		}
	}
}

// itf-py makes a named tuple of the value of a variant, so that value must have no key with "#".
func TestArgumentsOfEveryKind(t *testing.T) {
	for argument, want := range map[string]string{
		`2`:         `{"tag":"Some","value":{"#bigint":"2"},"kind":"bigint"}`,
		`{TRUE}`:    `{"tag":"Some","value":{"#set":[true]},"kind":"set"}`,
		`(a :> b)`:  `{"tag":"Some","value":{"#map":[["a","b"]]},"kind":"map"}`,
		`Nat`:       `{"tag":"Some","value":{"#unserializable":"Nat"},"kind":"unserializable"}`,
		`"#"`:       `{"tag":"Some","value":"#"}`,
		`<<2>>`:     `{"tag":"Some","value":[{"#bigint":"2"}]}`,
		`[k |-> 2]`: `{"tag":"Some","value":{"k":{"#bigint":"2"}}}`,
	} {
		f := valuesTrace("0", "1")
		f.Steps[0].Params, f.Steps[0].Args = []string{"n"}, []string{argument}
		text := itfText(t, f)
		var d struct {
			States []struct {
				Picks struct{ N json.RawMessage } `json:"mbt::nondetPicks"`
			}
		}
		if err := json.Unmarshal([]byte(text), &d); err != nil {
			t.Fatal(err)
		}
		if got := strings.Join(strings.Fields(string(d.States[1].Picks.N)), ""); got != want {
			t.Errorf("%s: got %s, want %s", argument, got, want)
		}
		if _, err := Read(strings.NewReader(text)); err != nil {
			t.Errorf("%s: %v", argument, err)
		}
	}
}

func TestStateWithVeryManyValuesReadsBack(t *testing.T) {
	if _, err := Read(strings.NewReader(itfText(t, valuesTrace(`"`+strings.Repeat(",", maxValues)+`"`)))); err != nil {
		t.Error(err)
	}
}
