package tla_test

import (
	"fmt"
	"os"
	"regexp"
	"strings"
	"testing"

	"mc/internal/tla"
)

func TestSettingKeepsItsType(t *testing.T) {
	t.Chdir(t.TempDir())
	for name, text := range map[string]string{
		"M.tla": `---- MODULE M ----
CONSTANTS Mode, Modes, Bugs, Acks, Nodes, None, Chosen
VARIABLE x
Rule == "old"
Flag == FALSE
Flags == {FALSE}
Init == x = <<Mode, Modes, Acks, Nodes, None, Chosen, Rule, Flag, Flags, "stale" \in Bugs>>
Next == x' = x
====`,
		"M.cfg": `CONSTANTS Mode = "lazy" Modes = {{"a"}} Bugs = {} Acks = "1" Nodes = {n1} None = None Chosen <- Rule INIT Init NEXT Next`,
	} {
		if err := os.WriteFile(name, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	both, err := tla.Load("M.tla", tla.Options{Set: map[string]string{"Nodes": "{n1, n2}", "Mode": "n2"}})
	if err != nil || both.Constants()["Mode"] != "n2" {
		t.Errorf("a model value of another setting became a string: %v", err)
	}
	if _, err := tla.Load("M.tla", tla.Options{Set: map[string]string{"Nodes": "{old}", "Mode": "old"}}); err == nil {
		t.Error("a word that is both a string and a model value was accepted")
	}
	for _, c := range []struct {
		name, text, want string
		literal          []string
	}{
		{"Mode", "eager", `"eager"`, nil},
		{"Mode", "lazy", `"lazy"`, nil},
		{"Mode", `"eager"`, `"eager"`, nil},
		{"Mode", "true", `"true"`, nil},
		{"Mode", "read-committed", `"read-committed"`, nil},
		{"Mode", "None", "None", nil},
		{"Mode", "eager", "eager", []string{"Mode"}},
		{"Modes", `{{a, "b"}, {None}}`, `{{"a", "b"}, {None}}`, nil},
		{"Bugs", "{stale}", `{"stale"}`, nil},
		{"Bugs", "{n2}", "{n2}", nil},
		{"Modes", "{{read-committed}}", `{{"read-committed"}}`, nil},
		{"None", "stale", `"stale"`, nil},
		{"Rule", "Rule", "Rule", nil},
		{"Acks", "01", `"01"`, nil},
		{"Acks", "0", `"0"`, nil},
		{"Nodes", "{n1, stale}", "{n1, stale}", nil},
		{"Rule", "new", `"new"`, nil},
		{"Chosen", "new", `"new"`, nil},
		{"Flag", "on", "TRUE", nil},
		{"Flags", "{off, true}", "{FALSE, TRUE}", nil},
		{"Flags", "{true}", "{true}", []string{"Flags"}},
		{"Bugs", "{{True}, {on}}", "{{TRUE}, {on}}", nil},
		{"Modes", "{{true}}", `{{"true"}}`, nil},
	} {
		spec, err := tla.Load("M.tla", tla.Options{Set: map[string]string{c.name: c.text}, Literal: c.literal})
		if err != nil {
			t.Errorf("%s=%s: %v", c.name, c.text, err)
		} else if got := spec.Constants()[c.name]; got != c.want {
			t.Errorf("%s=%s gives %s, want %s", c.name, c.text, got, c.want)
		}
	}
}

func TestAmbiguousSettings(t *testing.T) {
	t.Chdir(t.TempDir())
	for name, text := range map[string]string{
		"Base.tla": `---- MODULE Base ----
EXTENDS Integers
LOCAL Retries == 1
LOCAL Total == 1 + 1
LOCAL Buggy == FALSE
====`,
		"M.tla": `---- MODULE M ----
EXTENDS Base, TLC
CONSTANTS Keys, Mode, Slow, Acks, Lossy, Faults, Ids, Nodes, Leader, Infinity, Procs, Down, Spare, Zones, Nil
VARIABLE x
Fast == "fast"
Same == "Same"
All == -1
Quorum == 1 + 1
Levels == 0..1
Half == (Acks \div 2)
Limit == IF Lossy THEN Half ELSE Acks
Size == CASE Lossy -> 1 [] OTHER -> 2
Some == CHOOSE n \in 1..3 : TRUE
First == CHOOSE n \in Nodes : TRUE
Wide == Acks >= 2
Careful == LET risky == Lossy IN ~risky
Nobody == CHOOSE n : n \notin Nodes
Perms == Permutations(Procs)
Init == x = <<"a", "drop", "Crash", "any">>
Crash == x' = x
Next == Crash
====`,
		"M.cfg": `CONSTANTS Mode = "safe" Slow = "slow" Acks = 1 Lossy = FALSE Faults = {"crash"} Ids = {1, 2} Nodes = {n1}
Leader = n1 Infinity = Infinity Down = {n1} Spare = {} Zones = {z1} Nil = null Keys = {k} Procs = {} INIT Init NEXT Next SYMMETRY Perms`,
	} {
		if err := os.WriteFile(name, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	load := func(setting string, allow bool) (string, error) {
		name, text, _ := strings.Cut(setting, "=")
		spec, err := tla.Load("M.tla", tla.Options{Set: map[string]string{name: text}, AllowAmbiguous: allow})
		if err != nil {
			return "", err
		}
		if strings.Contains(fmt.Sprint(spec.Warnings()), "is ambiguous") != allow {
			t.Errorf("%s has the warnings %v", setting, spec.Warnings())
		}
		return spec.Constants()[name], nil
	}
	spelling := regexp.MustCompile(`'[^']+'|\w+=[\w-]+`)
	for setting, meant := range map[string]string{
		"Mode=Fast": `Mode="fast"`, "Mode=Slow": `Mode="slow"`, "Mode=SAFE": `Mode="safe"`,
		"Acks=all": "Acks=-1", "Acks=All": "Acks=-1", "Acks=most": "Acks=Acks", "Acks=Quorum": "Acks=<-Quorum",
		"Lossy=enabled": "Lossy=TRUE", "Lossy=Fast": `Lossy="fast"`, "Faults={crash, Drop}": `Faults={crash, "drop"}`,
		"Faults={Fast}": `Faults={"fast"}`, "Ids={all}": "Ids={-1}", "Ids={1, all}": "Ids={1, -1}", "Nodes={Leader}": "Nodes={n1}",
		"Quorum=most": "a number", "Half=most": "a number", "Limit=most": "a number",
		"Wide=yes": "Wide=TRUE", "Careful=enabled": "Careful=TRUE", "Leader=N1": "Leader=n1",
		"Size=most": "a number", "Some=most": "a number", "First=N1": "First=n1", "Down={N1}": "Down={n1}", "Spare={N1}": "Spare={n1}", "Zones={infinity}": "Zones={Infinity}",
		"Retries=most": "a number", "Total=most": "a number", "Buggy=enabled": "Buggy=TRUE", "Levels={1, most}": "a number", "Leader=K": "Leader=k",
	} {
		_, err := load(setting, false)
		if err == nil || !strings.Contains(err.Error(), meant) {
			t.Errorf("%s: got %v, want the spelling %s", setting, err, meant)
			continue
		}
		_, hint, _ := strings.Cut(err.Error(), "write ")
		for _, offered := range spelling.FindAllString(hint, -1) {
			if _, err := load(strings.Trim(offered, "'"), false); err != nil && !strings.Contains(offered, `={1, "`) {
				t.Errorf("%s suggests %s: %v", setting, offered, err)
			}
		}
		if _, err := load(setting, true); err != nil {
			t.Errorf("a saved run with %s cannot resume: %v", setting, err)
		}
	}
	for setting, want := range map[string]string{
		"Mode=fast": `"fast"`, "Mode=Same": `"Same"`, "Mode=other": `"other"`, "Faults={Crash}": `{"Crash"}`,
		"Acks=Infinity": "Infinity", "Acks=any": `"any"`, "Lossy=yes": "TRUE", "Ids={p1, p2}": "{p1, p2}",
		"Leader=n2": "n2", "Procs={a, b}": "{a, b}", "Nobody=none": "none", "Quorum=Infinity": "Infinity", "Wide=true": "TRUE",
		"Nil=NULL": "NULL", "Zones={Z1, Z2}": "{Z1, Z2}", "Zones={N1}": "{N1}", "Zones={K}": "{K}", "Levels={low, high}": "{low, high}",
	} {
		if got, err := load(setting, false); got != want {
			t.Errorf("%s gives %s and %v, want %s", setting, got, err, want)
		}
	}
	if _, err := tla.Load("M.tla", tla.Options{Set: map[string]string{"Nodes": "{J, K}", "Leader": "K", "Spare": "{K}"}}); err != nil {
		t.Errorf("a member of a new set is refused: %v", err)
	}
}
