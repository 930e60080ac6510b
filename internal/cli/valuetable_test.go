package cli

import (
	"encoding/json"
	"strings"
	"testing"

	"mc/internal/report/judge"
	"mc/internal/test/testtier"
	"mc/model/transition"
)

// Each state of this module adds about 1 KiB of values.
const wideModule = `---- MODULE Wide ----
EXTENDS Integers, TLC
VARIABLES n, f
Row(k) == [i \in 1..250 |-> k + i]
Init == n = 1 /\ f = Row(1)
Many == n \in 1..9000 /\ f = Row(n)
Next == n < 4096 /\ n' \in {2 * n, 2 * n + 1} /\ f' = Row(n')
Jump == n = 1 /\ n' \in 2..9000 /\ f' = Row(n')
Spec == Init /\ [][Next]_<<n, f>> /\ WF_n(Next)
Inv == f[1] > n
Small == n # 100
Ends == <>(n >= 4096)
Level == TLCGet("level") < 100
====
`

func TestFullValueTable(t *testing.T) {
	testtier.Long(t)
	defer func(bytes uint64) { transition.ValueTableBytes = bytes }(transition.ValueTableBytes)
	transition.ValueTableBytes = 4 << 20
	const (
		stopped = "stopped by a full value table"
		failed  = "the table of TLA+ values is full"
		common  = " INVARIANT Inv CHECK_DEADLOCK FALSE"
	)
	for _, c := range []struct {
		line string
		code judge.Code
		want string
	}{
		{"check Wide.tla --workers 1", judge.Inconclusive, "use --dir DIR"},
		{"check Wide.tla --workers 4", judge.Inconclusive, stopped},
		{"check Wide.tla --workers 4 --no-compile", judge.Inconclusive, stopped},
		{"check Wide.tla --store fp64", judge.Inconclusive, stopped},
		{"check Wide.tla --search depth-first", judge.Inconclusive, stopped},
		{"check Wide.tla --check Level", judge.Inconclusive, stopped},
		{"check Wide.tla --check Ends", judge.Inconclusive, stopped},
		{"check Wide.tla --check Ends --dir run", judge.Inconclusive, stopped},
		{"check Wide.tla --config Many.cfg", judge.Inconclusive, stopped},
		{"check Wide.tla --config Jump.cfg --dir run", judge.Inconclusive, stopped},
		{"check Wide.tla --check Small --continue", 12, stopped},
		{"check Wide.tla --json", judge.Inconclusive, `"value table 4194304 bytes"`},
		{"check Wide.tla --dir run --workers 2", judge.OK, "8,191 distinct"},
		{"simulate Wide.tla --config Jump.cfg --walks 10", judge.Inconclusive, failed},
		{"simulate Wide.tla --walks 20000 --workers 2 --seed 1", judge.OK, "20000 walks"},
		{"simulate Wide.tla --walks 20000 --check Level", judge.Inconclusive, failed},
		{"tests Wide.tla -o out/", judge.Inconclusive, failed},
		{"tlc -workers 2 Wide", 153, failed},
		{"tlc -simulate num=10 -config Jump.cfg Wide", 153, failed},
		{"tlc -checkpoint 30 Wide", judge.OK, "8191 distinct"},
	} {
		t.Run(c.line, func(t *testing.T) {
			workspace(t, map[string]string{"Wide.tla": wideModule, "Wide.cfg": "SPECIFICATION Spec" + common,
				"Many.cfg": "INIT Many NEXT Next" + common, "Jump.cfg": "INIT Init NEXT Jump" + common})
			stdout, stderr := runLine(t, c.code, c.line)
			text := stdout + stderr
			if wantText(t, text, c.want); strings.Contains(strings.ToLower(text), "raise") || strings.Contains(text, "--resume") {
				t.Errorf("the remedy cannot help:\n%.2000s", text)
			}
			if strings.HasSuffix(c.line, "--json") && !json.Valid([]byte(stdout)) {
				t.Errorf("invalid JSON: %s", stdout)
			}
		})
	}
}

func TestMessagesTellModelValuesFromStrings(t *testing.T) {
	const modelValue, text = `the model value b1 differs from the string "b1"`, `the string "b1" differs from the model value b1`
	for expression, want := range map[string]string{
		`[b1 |-> x][B]`:                  "whose field names are strings; " + modelValue,
		`[b2 |-> x][B]`:                  "the model value b1 is outside the domain",
		`(B :> x).b1`:                    text,
		`(B :> x)["b1"]`:                 text,
		`(<<"b1", 1>> :> x)[B, 1]`:       modelValue,
		`([b1 |-> 1] :> x)[B :> 1]`:      modelValue,
		`<<x>>[B]`:                       "the model value b1 is outside the domain 1..1",
		`[s \in STRING |-> x][B]`:        "the model value b1 is outside the domain",
		`[[b1 |-> x] EXCEPT ![B] = 1].z`: "so it changes nothing; " + modelValue,
	} {
		workspace(t, map[string]string{"M.cfg": "INIT Init NEXT Next CONSTANT B = b1",
			"M.tla": "---- MODULE M ----\nEXTENDS TLC\nCONSTANT B\nVARIABLE x\nInit == x = 0\nNext == x' = " + expression + "\n====\n"})
		_, stderr := runLine(t, judge.Fault, "check M.tla")
		wantText(t, stderr, want)
	}
}
