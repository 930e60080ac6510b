package tla_test

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"mc/explorer"
	"mc/explorer/simulate"
	"mc/internal/test/testtier"
	"mc/internal/tla"
	"mc/model"
	"mc/model/transition"
	"mc/traces"
)

const effectModules = "EXTENDS Integers, Sequences, FiniteSets, TLC, TLCExt, Randomization, Json, CSV, IOUtils\n"

func writeEffects(t *testing.T, body, config string) string {
	if strings.Contains(body, "Init ==") && !strings.Contains(config, "SPECIFICATION") {
		config += "\nINIT Init NEXT Next"
	}
	body = strings.ReplaceAll(body, "; ", "\n")
	return writeSpec(t, "Test", "---- MODULE Test ----\n"+effectModules+body+"\n====\n", config+"\nCHECK_DEADLOCK FALSE")
}

// outcomeOf checks a module, records any counterexample, and summarizes the result with the printed lines.
func outcomeOf(t *testing.T, path string, runtime tla.Runtime, search string) string {
	var printed []string
	spec, err := tla.Load(path, tla.Options{Runtime: runtime, Print: func(line string) { printed = append(printed, line) }})
	var r *explorer.Result[transition.State]
	if err == nil {
		o := optionsFor(spec, 1)
		o.Search = search
		r, err = explorer.CheckSystem(t.Context(), spec.System(), o)
	}
	if e, ok := errors.AsType[*tla.Error](err); ok {
		return fmt.Sprintf("exit %d: %s", e.ExitCode(), e.Message)
	} else if err != nil {
		t.Fatal(err)
	}
	text := fmt.Sprint(r.States.Distinct, " states")
	if r.Verdict == model.Violated {
		text = fmt.Sprint("violated after ", len(record(t, spec, r).Steps))
	}
	return strings.Join(append([]string{text}, printed...), " | ")
}

const fromZero = "VARIABLE x; Init == x = 0; "

var effectCases = []struct{ name, body, config, want string }{
	{"level", fromZero + `Next == x' = x + 1; C == TLCGet("level") < 4; I == TLCGet("level") = x + 1`, "CONSTRAINT C INVARIANT I", "3 states"},
	{"primed level", `VARIABLE x; Init == x = TLCGet("level"); Next == x < 3 /\ x' = TLCGet("level")'; I == x \in {0, 2, 3}`, "INVARIANT I", "3 states"},
	{"violation by level", fromZero + `Next == x' = x + 1; I == TLCGet("level") < 3`, "INVARIANT I", "violated after 2"},
	{"level alone in an invariant", fromZero + `Next == x' = 1 - x; I == TLCGet("level") > 0`, "INVARIANT I", "2 states"},
	{"level in the view", fromZero + `Next == TLCGet("level") < 5 /\ x' = 1 - x; V == <<x, TLCGet("level")>>`, "VIEW V", "5 states"},
	{"register in a definition", `ASSUME TLCSet(1, 0); Inc == TLCSet(1, TLCGet(1) + 1); ASSUME Inc /\ Inc /\ Inc; ASSUME PrintT(TLCGet(1))`, "", "0 states | 3"},
	{"register in a loop", `ASSUME TLCSet(1, 1) /\ (\A i \in 1..20 : LET v == TLCGet(1) IN TLCSet(1, v + v)) /\ PrintT(TLCGet(1))`, "", "0 states | 1048576"},
	{"definition evaluated once", `ASSUME TLCSet(1, 5) /\ LET v == TLCGet(1) IN TLCSet(1, v + 1) /\ PrintT(<<v, TLCGet(1)>>)`, "", "0 states | <<5, 6>>"},
	{"register after an assignment", "ASSUME TLCSet(1, 1); " + fromZero + `Next == x = 0 /\ x' \in 1..3 /\ LET v == TLCGet(1) IN TLCSet(1, v + v) /\ PrintT(v)`, "", "4 states | 1 | 2 | 4"},
	{"definition around an action", fromZero + `Next == LET r == TLCGet(1) IN \E i \in 1..3 : TLCSet(1, i) /\ x' = r; I == x < 3`, "INVARIANT I", "violated after 1"},
	{"definition around an initial predicate", `VARIABLE x; Init == LET r == TLCGet(1) IN \E i \in 1..3 : TLCSet(1, i) /\ x = r; Next == x' = x`, "", "3 states"},
	{"argument in an initial predicate", `VARIABLES x, y; A(r) == x \in 1..3 /\ TLCSet(1, x) /\ y = r; Init == A(TLCGet(1)); Next == UNCHANGED <<x, y>>; I == x = y`, "INVARIANT I", "3 states"},
	{"register in a recursion", `RECURSIVE R(_); R(n) == n = 0 \/ (TLCSet(1, TLCGet(1) + n) /\ R(n - 1)); ASSUME TLCSet(1, 0) /\ R(3) /\ R(3) /\ PrintT(TLCGet(1))`, "", "0 states | 12"},
	{"action is not memoized", `ASSUME TLCSet(1, 0); VARIABLES x, y; Init == x = 0 /\ y \in 1..300; Next == x = 0 /\ TLCSet(1, TLCGet(1) + 1) /\ x' = TLCGet(1) /\ y' = 0`, "", "600 states"},
	{"step that cannot be repeated", "ASSUME TLCSet(1, 0); " + fromZero + `Next == TLCSet(1, TLCGet(1) + 10) /\ x' = TLCGet(1); I == x < 30`, "INVARIANT I", "violated after 3"},
	{"invariant that cannot be repeated", "ASSUME TLCSet(1, 0); " + fromZero + `Next == x' = x + 1; I == TLCSet(1, TLCGet(1) + 1) /\ TLCGet(1) # 3`, "INVARIANT I", "violated after 2"},
	{"unset register", "ASSUME TLCGet(7)", "", "exit 10: the register 7 has no value"},
	{"default", `ASSUME PrintT(<<TLCGetAndSet("s:a", +, 2, 40), TLCGetOrDefault("s:a", 0), TLCGetOrDefault(3, "none")>>)`, "", `0 states | <<40, 42, "none">>`},
	{"exit", fromZero + `Next == x' = x + 1 /\ TLCSet("exit", x = 4)`, "", "6 states"},
	{"counters", fromZero + `Next == x < 1 /\ x' \in {1, 2}; I == PrintT(<<TLCGet("generated"), TLCGet("distinct"), TLCGet("diameter")>>)`, "INVARIANT I",
		"3 states | <<1, 1, 1>> | <<2, 2, 2>> | <<3, 3, 2>>"},
	{"queue stays full", fromZero + `Next == x < 3 /\ x' = x + 1; P == [](x < 3 => [](TLCGet("queue") = 1 \/ x >= 3))`, "PROPERTY P", "4 states"},
	{"queue runs empty", fromZero + `Next == x < 2 /\ x' = x + 1; P == [](x < 3 => [](TLCGet("queue") = 1 \/ x >= 3))`, "PROPERTY P", "violated after 2"},
	{"trace", fromZero + `Next == x < 3 /\ x' = x + 1; I == [i \in DOMAIN Trace |-> Trace[i].x] = [i \in 1..x + 1 |-> i - 1]`, "INVARIANT I", "4 states"},
	{"action", fromZero + `Up == x < 1 /\ x' = 1; Next == Up; I == PrintT(TLCGet("action").name)`, "INVARIANT I", `2 states | "Init" | "Up"`},

	{"random constant", `R == RandomElement(1..1000000); VARIABLE x; Init == x = R; Next == x' = R; I == x = R`, "INVARIANT I", "1 states"},
	{"random definition", `VARIABLE x; Init == x = <<0, 0>>; Next == x[1] = 0 /\ \E i \in 1..40 : x' = LET r == RandomElement(1..100000000) IN <<r, r>>; I == x[1] = x[2]`, "INVARIANT I", "41 states"},
	{"random definition in an action", `VARIABLES x, y; Init == x = 0 /\ y = 0; Next == LET r == RandomElement(1..100000000) IN x' = r /\ y' = r; I == x = y`, "INVARIANT I", "violated after 1"},
	{"random argument", `Same(a) == a = a; ASSUME \A i \in 1..50 : Same(RandomElement(1..1000))`, "", "0 states"},
	{"random path", `ASSUME \A i \in 1..50 : [[n \in 1..9 |-> n] EXCEPT ![RandomElement(1..9)] = @] = [n \in 1..9 |-> n]`, "", "0 states"},
	{"random choices differ", `ASSUME {RandomElement(1..3) : i \in 1..200} = 1..3 /\ {RandomElement([a : {1, 2}, b : SUBSET {1}]) : i \in 1..200} = [a : {1, 2}, b : SUBSET {1}]`, "", "0 states"},
	{"random subset", `S == RandomSubset(50, [1..9 -> 1..10]); ASSUME Cardinality(S) = 50 /\ S \subseteq [1..9 -> 1..10] /\ RandomSubset(5, 1..3) = 1..3`, "", "0 states"},
	{"random subsets", `ASSUME RandomSetOfSubsets(5, 2, 1..6) \subseteq SUBSET (1..6) /\ RandomSetOfSubsets(3, 6, 1..6) = {1..6}`, "", "0 states"},
	{"empty choice", `ASSUME RandomElement({})`, "", "exit 10: cannot choose a random element of the empty set"},

	{"composition", fromZero + `A == x < 2 /\ x' \in {x + 1, x + 2}; B == x' = 10 * x; Next == A \cdot B; I == PrintT(x)`, "INVARIANT I", "3 states | 0 | 10 | 20"},
	{"chained composition", fromZero + `A(n) == x' = 2 * x + n; Next == x = 0 /\ A(1) \cdot (A(2) \cdot A(3)) \cdot A(4); I == PrintT(x)`, "INVARIANT I", "2 states | 0 | 26"},
	{"argument in the intermediate state", fromZero + `Twice(e) == (x' = e) \cdot (x' = e); Next == x = 0 /\ Twice(x + 1); I == PrintT(x)`, "INVARIANT I", "2 states | 0 | 2"},
	{"composition as a predicate", fromZero + `A == x' = x + 1; Next == x < 6 /\ x' = x + 2; P == [][A \cdot A]_x; Q == [][A \cdot A \cdot A]_x`, "PROPERTY P Q", "violated after 1"},
	{"enabled composition", fromZero + `A == x < 3 /\ x' = x + 1; Next == A; I == (ENABLED (A \cdot A) <=> x < 2) /\ (ENABLED (A \cdot (~ENABLED A /\ x' = x)) <=> x = 2)`, "INVARIANT I", "4 states"},

	{"unreached operator", "T == INSTANCE Toolbox; " + fromZero + `Next == x' = IF x > 5 THEN T!_TETrace ELSE 1 - x`, "", "2 states"},
	{"reached operator", "T == INSTANCE Toolbox; " + fromZero + `Next == x' = IF x > 5 THEN T!_TETrace ELSE x + 1`, "", "exit 151: the operator _TETrace of module Toolbox is not supported"},
	{"deferred argument", fromZero + `Next == x' = 1 - x /\ TLCDefer(PrintT(x))`, "", "2 states"},
	{"large number", "ASSUME 2147483648", "", "exit 151: "},
	{"expected error", `ASSUME AssertError("", Head(<<>>)) /\ ~AssertError("", Head(<<1>>))`, "", "0 states"},
	{"unsupported is no expected error", `ASSUME AssertError("", 2147483648)`, "", "exit 151: "},
	{"command", `ASSUME IOExec(<<"go", "version">>).exitValue = 0`, "", `exit 151: the specification runs the command "go"`},
	{"JSON object of a tuple", `O(s) == ToJsonObject(s); ASSUME PrintT(<<ToJsonObject(<<"a">>), O(Append(<<>>, <<1>>)), ToJsonObject(<<>>)>>)`, "",
		`0 states | <<"{\"0\":\"a\"}", "{\"0\":[1]}", "{}">>`},
	{"JSON object of a function", `F == [i \in 1..2 |-> i]; ASSUME PrintT(<<ToJsonObject([F EXCEPT ![1] = 0]), ToJsonObject([i \in {} |-> i])>>)`, "", `0 states | <<"[0,2]", "[]">>`},
	{"JSON object of a variable", `VARIABLES s, f; Init == s = <<7>> /\ f = [i \in {1} |-> 7]; Next == FALSE; I == PrintT(<<ToJsonObject(s), ToJsonObject(f)>>)`, "INVARIANT I",
		`1 states | <<"{\"0\":7}", "[7]">>`},
	{"JSON object of a part", `R == [s |-> [i \in {1} |-> <<7>>]]; ASSUME PrintT(<<ToJsonObject(R.s[1]), ToJsonObject(R.s), ToJsonObject(Head(<<<<7>>>>))>>)`, "",
		`0 states | <<"{\"0\":7}", "[[7]]", "{\"0\":7}">>`},
	{"JSON object of a recursion", `RECURSIVE In(_, _); In(s, n) == IF n = 0 THEN s ELSE In(s, n - 1)[1]; ASSUME PrintT(ToJsonObject(In(<<<<7>>>>, 1)))`, "", `0 states | "{\"0\":7}"`},
	{"JSON text", `ASSUME PrintT(ToJson([a |-> <<1, {TRUE}>>, b |-> 0 :> "x\n"])) /\ atoi("-12") = -12 /\ zeroPadN(7, 3) = "007"`, "",
		`0 states | "{\"a\":[1,[true]],\"b\":{\"0\":\"x\\n\"}}"`},
}

func TestEffects(t *testing.T) {
	testtier.Long(t)
	for _, c := range effectCases {
		got := outcomeOf(t, writeEffects(t, c.body, c.config), tla.Runtime{}, "")
		if got != c.want && !(strings.HasPrefix(c.want, "exit") && strings.HasPrefix(got, c.want)) {
			t.Errorf("%s: got %s, want %s", c.name, got, c.want)
		}
	}
}

// TestFalseConstants checks which definitions mc tlc refuses as constantly false before a search.
func TestFalseConstants(t *testing.T) {
	for definition, want := range map[string]string{
		`1 > 2`: "D", `TLCGet("level") > 0`: "", `Level > 0`: "", `TLCGet("distinct") > 0`: "", `TLCGet("config").mode = "simulate"`: "",
		`Len(Trace) > 1`: "", `TLCGetOrDefault(1, 0) > 0`: "", `CounterExample.state # {}`: "",
	} {
		body := `VARIABLE x; Level == TLCGet("level"); D == ` + definition + `; Spec == D /\ x = 0 /\ [][x' = x]_x`
		o := must(tla.Load(writeEffects(t, body, "SPECIFICATION Spec INVARIANT D"), tla.Options{})).System().Source.Outline()
		if o.FalseInvariant != want || o.FalseConjunct != want {
			t.Errorf("%s: got %q and %q, want %q", definition, o.FalseInvariant, o.FalseConjunct, want)
		}
	}
}

// TestStrictOrderAgrees compares the search for models with effects to the ordinary one.
func TestStrictOrderAgrees(t *testing.T) {
	testtier.Long(t)
	const body = `VARIABLES x, y; Init == x \in 0..1 /\ y = 0; A == x' = (x + 1) %% 5 /\ y' = y; B == x > 2 /\ y' = (y + x) %% 4 /\ x' = x; ` +
		`Next == %s /\ (A \/ B); Spec == Init /\ [][Next]_<<x, y>> /\ WF_x(A); C == x + y < 7; V == x; Low == x + y < 6; ` +
		`Often == []<>(x = 0); Settles == <>[](y = 0); Grows == [][y' >= y]_y`
	for _, config := range []string{"", "CONSTRAINT C", "VIEW V", "INVARIANT Low", "PROPERTY Often", "PROPERTY Settles", "PROPERTY Grows", "PROPERTY Often VIEW V"} {
		outcome := func(guard, search string) string {
			return outcomeOf(t, writeEffects(t, fmt.Sprintf(body, guard), "SPECIFICATION Spec "+config), tla.Runtime{}, search)
		}
		want := outcome("TRUE", "")
		if got := outcome(`TLCGet("distinct") > 0`, ""); got != want {
			t.Errorf("%s: got %s, want %s", config, got, want)
		}
		if got := outcome("TRUE", explorer.DepthFirst); strings.Fields(got)[0] != strings.Fields(want)[0] {
			t.Errorf("%s, depth-first: got %s, want %s", config, got, want)
		}
	}
}

func TestSeed(t *testing.T) {
	path := writeEffects(t, fromZero+`Next == x' = RandomElement(1..1000000); I == PrintT(x) /\ TLCGet("level") < 4`, "INVARIANT I")
	first := outcomeOf(t, path, tla.Runtime{Seed: 1}, "")
	if again, other := outcomeOf(t, path, tla.Runtime{Seed: 1}, ""), outcomeOf(t, path, tla.Runtime{Seed: 2}, ""); again != first || other == first {
		t.Errorf("seed 1 gives %s and %s, and seed 2 gives %s", first, again, other)
	}
	if r, err := replay(path, counterexample(t, path)); err != nil || !r.Broken {
		t.Errorf("the replay gives %v, %v", r, err)
	}
}

func TestReaders(t *testing.T) {
	for _, c := range []struct{ content, expression, want string }{
		{"\ufeff{\"a\": [1, -2, true], \"b\": {}, \"a\": \"\\u00e9\\\"\"}\r\n", "JsonDeserialize(F)", `[a |-> "é\"", b |-> <<>>]`},
		{"1\r\n\r\n [2 , 3]\n\"x\"", "ndJsonDeserialize(F)", `<<1, <<2, 3>>, "x">>`},
		{"[4294967297, 2.9, -1e2]", "JsonDeserialize(F)", "<<4294967297, 2.9, -100>>"},
		{"1\n{\"a\" 1}\n", "ndJsonDeserialize(F)", "data:2:6: invalid JSON"},
		{"[1,\n null]", "JsonDeserialize(F)", "data:2:2: null has no TLA+ value"},
		{"", "JsonDeserialize(F)", "data:1:1: invalid JSON"},
		{"1e999999", "JsonDeserialize(F)", "too large"},
		{strings.Repeat("[", 20_000), "JsonDeserialize(F)", "exceeded max depth"},
		{"1#x\r\n2#y\r\n", `<<CSVRecords(F), CSVRead(<<"a", "b">>, "#", F)[2].b, CSVRecords("absent")>>`, `<<2, "y", 0>>`},
		{"1#x\r2#y\r\r \n", `CSVRead(<<"a", "b">>, "#", F)`, `<<[a |-> "1", b |-> "x"], [a |-> "2", b |-> "y"]>>`},
		{"1#x\n2\n", `CSVRead(<<"a", "b">>, "#", F)`, "data:2: expected 2 fields, but found 1"},
		{"text", `Deserialize(F, [format |-> "TXT", charset |-> "UTF-8"]).stdout`, `"text"`},
		{"\x07\x00\x02\x05\x00\x00\x00\x01\x01\x00\x00\x00\x09\x1a\x00\x01", "IODeserialize(F, FALSE)", "<<{9}, {9}>>"},
		{"\x07\x00\x01\x1a\x00\x00", "IODeserialize(F, FALSE)", "damaged at byte 6"},
		{"\x05\x7f\xff\xff\xff", "IODeserialize(F, FALSE)", "damaged at byte 5"},
		{"plain text", "IODeserialize(F, TRUE)", "cannot decompress"},
		{"", `JsonDeserialize("absent")`, "cannot read absent"},
	} {
		path := writeEffects(t, `F == "data"; ASSUME PrintT(`+c.expression+")", "")
		if err := os.WriteFile(filepath.Join(filepath.Dir(path), "data"), []byte(c.content), 0o666); err != nil {
			t.Fatal(err)
		}
		wantText(t, outcomeOf(t, path, tla.Runtime{}, ""), c.want)
	}
}

// cancelledLater is a context that ends at a given call of Err.
type cancelledLater struct {
	context.Context
	calls int
}

func (c *cancelledLater) Err() error {
	if c.calls--; c.calls < 0 {
		return context.Canceled
	}
	return nil
}

func TestLoadingLargeDataStopsAtLimits(t *testing.T) {
	testtier.Long(t)
	const tree = `RECURSIVE T(_); T(n) == IF n = 0 THEN <<>> ELSE LET t == T(n - 1) IN <<t, t>>; `
	const image = `G == INSTANCE SVG; RECURSIVE T(_); T(n) == IF n = 0 THEN G!Group(<<>>, <<>>) ELSE LET t == T(n - 1) IN G!Group(<<t, t>>, <<>>); `
	for _, body := range []string{
		`ASSUME ndJsonDeserialize("data") = 0`, tree + `ASSUME ToJson(T(23)) = 0`, image + `ASSUME G!SVGElemToString(T(22)) = 0`,
	} {
		path := writeEffects(t, body, "")
		if err := os.WriteFile(filepath.Join(filepath.Dir(path), "data"), []byte(strings.Repeat("[1, 2, 3, 4, 5]\n", 1<<19)), 0o666); err != nil {
			t.Fatal(err)
		}
		if _, err := tla.Load(path, tla.Options{Memory: 4 << 20}); !errors.Is(err, transition.ErrMemory) {
			t.Errorf("%s with little memory: got %v", body, err)
		}
		if _, err := tla.Load(path, tla.Options{Context: &cancelledLater{t.Context(), 60}}); err != context.Canceled {
			t.Errorf("%s with a cancellation: got %v", body, err)
		}
	}
}

func TestDigestCoversInputs(t *testing.T) {
	path := writeEffects(t, `Get(name) == IF name \in DOMAIN IOEnv THEN IOEnv[name] ELSE ""; VARIABLE x; `+
		`Init == x = <<Get("MC_TEST_READ"), JsonDeserialize("data")>>; Next == x' = x`, "")
	var digests []string
	for _, input := range [][3]string{{"1", "a", "a"}, {"1", "a", "b"}, {"1", "b", "b"}, {"2", "b", "b"}} {
		if err := os.WriteFile(filepath.Join(filepath.Dir(path), "data"), []byte(input[0]), 0o666); err != nil {
			t.Fatal(err)
		}
		t.Setenv("MC_TEST_READ", input[1])
		t.Setenv("MC_TEST_UNREAD", input[2])
		spec := must(tla.Load(path, tla.Options{}))
		if digests = append(digests, spec.Digest()); spec.System().Effects != nil {
			t.Error("reading constants counts as an effect")
		}
	}
	if digests[0] != digests[1] || len(slices.Compact(digests)) != 3 {
		t.Errorf("got the digests %v", digests)
	}
}

func TestWrites(t *testing.T) {
	t.Setenv("HOME", t.TempDir())
	t.Setenv("USERPROFILE", os.Getenv("HOME"))
	t.Chdir(t.TempDir())
	path := writeEffects(t, fromZero+`Next == x' = x + 1 /\ CSVWrite("%2$s,%1$s", <<x, "s">>, "out.csv"); I == x < 2`, "INVARIANT I")
	outcomeOf(t, path, tla.Runtime{}, "")
	if _, err := os.Stat("out.csv"); err == nil {
		t.Error("a file was written without AllowWrite")
	}
	outcomeOf(t, path, tla.Runtime{AllowWrite: true}, "") // Recording the counterexample must not write again.
	if got := string(must(os.ReadFile("out.csv"))); got != "\"s\",0\n\"s\",1\n" {
		t.Errorf("out.csv has %q", got)
	}
	for body, want := range map[string]string{
		`ASSUME JsonSerialize("a/b.json", <<1>>) /\ JsonDeserialize("a/b.json") = <<1>> /\ JsonSerialize("a/b.json", <<2>>) /\ JsonDeserialize("a/b.json") = <<2>>`: "0 states",
		`G == INSTANCE SVG; ASSUME G!SVGSerialize(G!Group(<<>>, <<>>), "f", 7).exitValue = 0 /\ CSVRecords("f007.svg") = 1`:                                         "0 states",
		`V == <<TRUE, -7, "s", {1, 2}, [a |-> <<>>], 0 :> 1>>; ASSUME IOSerialize(V, "v.gz", TRUE) /\ IODeserialize("v.gz", TRUE) = V`:                              "0 states",
		`ASSUME CSVRecords("out.csv") = 2 /\ CSVWrite("3", <<>>, "out.csv") /\ CSVRecords("out.csv") = 3`:                                                           "0 states",
		`ASSUME CSVRead(<<"a">>, ",", "out.csv") # <<>> /\ JsonSerialize("./out.csv", <<>>)`:                                                                        "would replace the input out.csv",
	} {
		wantText(t, outcomeOf(t, writeEffects(t, body, ""), tla.Runtime{AllowWrite: true}, ""), want)
	}
	path = writeEffects(t, `ASSUME CSVWrite("x", <<>>, "Test.cfg")`, "")
	t.Chdir(filepath.Dir(path))
	wantText(t, outcomeOf(t, path, tla.Runtime{AllowWrite: true}, ""), "would replace the input")
}

func TestSimulationWithEffects(t *testing.T) {
	walk := func(body string) (*tla.Spec, *simulate.Result[transition.State]) {
		spec := must(tla.Load(writeEffects(t, fromZero+body, "INVARIANT I"), tla.Options{Runtime: tla.Runtime{Simulate: true}}))
		return spec, must(simulate.WalkSystem(t.Context(), spec.System(), simulate.Options{Walks: 5, Depth: 10, Check: spec.Checks(), StopAtFirst: true}))
	}
	_, r := walk(`Next == x' = 1 - x /\ TLCSet("exit", TLCGet("stats").traces = 3); I == x = (TLCGet("level") + 1) % 2`)
	if r.Walks != 3 || r.Steps != 21 || r.Properties[0].Found {
		t.Errorf("got %+v", r)
	}
	spec, r := walk(`Next == x' = RandomElement(1..1000); I == Len(Trace) < 5`)
	p := r.Properties[0]
	if f := must(traces.RecordSystem(spec.System(), p.Short, traces.Meta{Property: p.Name, Verdict: model.Violated})); len(f.Steps) != 4 {
		t.Errorf("the counterexample has %d steps", len(f.Steps))
	}
}

// TestHoisting checks the quantifiers of a model that reads a log, whose conjuncts mc reorders.
func TestHoisting(t *testing.T) {
	const body = `Log == ndJsonDeserialize("log"); VARIABLES i, s; Init == i = 1 /\ s = <<>>; ` +
		`Next == i <= Len(Log) /\ i' = i + 1 /\ (%s); P == [][%s]_<<i, s>>`
	const appends = `\E n \in 0..i : i > 0 /\ n = Log[i] /\ s' = Append(s, n)`
	for _, c := range [][3]string{
		{appends, `\E n \in 0..i : s' = Append(s, n) /\ i' = i + 1`, "4 states"},
		{appends, `\E n \in 0..i : s' = Append(s, n) /\ i' = 2`, "violated after 2"},
		{"(" + appends + `) \/ \E n \in DOMAIN s : Head(s) = 9 /\ s' = <<n>>`, "TRUE", "4 states"},
		{appends, `(\E n \in 0..i : n < Len(s) /\ Head(s) = 9) \/ i' > i`, "4 states"},
		{`\E n \in 0..i : Head(s) = 9 /\ s' = <<n>>`, "TRUE", "exit 75: Head is undefined"},
		{appends, `\E n \in 0..i : n = 0 /\ Head(s) = 9`, "exit 77: Head is undefined"},
		{appends, `ENABLED (\E n \in 0..i : s' = <<n>> /\ Len(s') = 1)`, "4 states"},
	} {
		path := writeEffects(t, fmt.Sprintf(body, c[0], c[1]), "PROPERTY P")
		if err := os.WriteFile(filepath.Join(filepath.Dir(path), "log"), []byte("1\n0\n2\n"), 0o666); err != nil {
			t.Fatal(err)
		}
		wantText(t, outcomeOf(t, path, tla.Runtime{}, ""), c[2])
	}
}
