package config

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"mc/internal/tla/corpustest"
	"mc/internal/tla/source"
	"mc/internal/tla/syntax"
)

func file(text string) *source.File { return source.NewFile("T.cfg", []byte(text)) }

const everySection = `\* a comment
CONSTANTS N = -3 S = {z, "a\n", {}, NEW, TRUE} (* another *)
  Nat <- [M] Small  I!Op <- Other  F(1, k) = [M] v  \circ <- Join
SPECIFICATION a INIT b NEXT c VIEW d SYMMETRY e ALIAS f _PERIODIC g _RL_REWARD h
INVARIANT i j INVARIANTS k PROPERTY PROPERTIES l CONSTRAINT m ACTION_CONSTRAINTS n
POSTCONDITION o _POSSIBLE p CHECK_DEADLOCK FALSE \* no final line end`

func TestEverySection(t *testing.T) {
	c, err := Parse(file(everySection))
	if err != nil {
		t.Fatal(err)
	}
	var got []string
	for _, a := range c.Constants {
		got = append(got, fmt.Sprintf("%s%v %s:%v:%s", a.Name.Name, a.Args, a.Module.Name, a.Value, a.Replacement.Name))
	}
	for _, section := range [][]syntax.Ident{
		{c.Specification, c.Init, c.Next, c.View, c.Symmetry, c.Alias, c.Periodic, c.Reward},
		c.Invariants, c.Properties, c.Constraints, c.ActionConstraints, c.Postconditions, c.Possible,
	} {
		names := ""
		for _, name := range section {
			names += name.Name
		}
		got = append(got, names)
	}
	got = append(got, fmt.Sprint(c.CheckDeadlock, c.Words()))
	want := []string{
		"N[] :-3:", `S[] :{z, "a\n", {}, NEW, TRUE}:`, "Nat[] M:<nil>:Small", "I!Op[] :<nil>:Other", "F[1 k] M:v:", `\o[] :<nil>:Join`,
		"abcdefgh", "ijk", "l", "m", "n", "o", "p", "false [z a\n NEW k v]",
	}
	if !slices.Equal(got, want) {
		t.Errorf("\n got %q\nwant %q", got, want)
	}
}

func TestErrors(t *testing.T) {
	for _, test := range []struct{ text, at, want string }{
		{"INIT a INIT b", "1:8", "INIT appears twice"},
		{"INIT", "1:5", "expected a name"},
		{"INIT a invariant b", "1:8", "INVARIANT in capital letters"},
		{"INVARIANT a, b", "1:12", "instead of commas"},
		{"INVARIANT x > 1", "1:13", "define the expression in the module"},
		{"INIT a; INVARIANT b", "1:7", "unexpected character"},
		{"# notes", "1:1", "start a comment"},
		{"CONSTANT N = <<1>>", "1:14", "Name <- Definition"},
		{"CONSTANT N <- 3", "1:15", "Name = value"},
		{"CONSTANT N = {a", "1:16", `expected "," or "}"`},
		{"CONSTANT N = 2147483648", "1:14", "32-bit"},
		{"CHECK_DEADLOCK no", "1:16", "TRUE or FALSE"},
	} {
		_, err := Parse(file(test.text))
		if err == nil || !strings.HasPrefix(err.Error(), "T.cfg:"+test.at+": configuration error") || !strings.Contains(err.Error(), test.want) {
			t.Errorf("%s: want %q at %s, got %v", test.text, test.want, test.at, err)
		}
	}
}

func TestBadValues(t *testing.T) {
	for text, want := range map[string]string{
		"":                                       "expected a value",
		"1..3":                                   "expected the end of the value",
		strings.Repeat("{", syntax.MaxNesting+1): "limit exceeded",
	} {
		if _, err := ParseValue(file(text)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%.20s: got %v, want %q", text, err, want)
		}
	}
}

func TestEmbedded(t *testing.T) {
	f := file("---- MODULE T ----\n====\n---- CONFIG T ----\nINIT a\n====\nnotes;")
	if c, err := ParseEmbedded(f, "T"); err != nil || c == nil || c.Init.String() != "T.cfg:4:6" || !c.CheckDeadlock {
		t.Errorf("configuration T: got %v, %v", c, err)
	}
	if c, err := ParseEmbedded(f, "U"); c != nil || err != nil {
		t.Errorf("configuration U: got %v, %v", c, err)
	}
}

func TestCorpusExamples(t *testing.T) {
	for _, f := range corpustest.Files(t, "tlaplus/Examples", ".cfg") {
		if _, err := Parse(f); err != nil {
			t.Error(err)
		}
	}
}

// FuzzConfiguration requires a located diagnostic, or values that can be
// printed and read back.
func FuzzConfiguration(f *testing.F) {
	f.Add(everySection)
	f.Fuzz(func(t *testing.T, text string) {
		c, err := Parse(file(text))
		if err != nil {
			if !strings.HasPrefix(err.Error(), "T.cfg:") {
				t.Fatalf("the error has no location: %v", err)
			}
			return
		}
		for _, a := range c.Constants {
			if a.Value == nil {
				continue
			}
			if v, err := ParseValue(file(a.Value.String())); err != nil || v.String() != a.Value.String() {
				t.Fatalf("%v reads back as %v, %v", a.Value, v, err)
			}
		}
	})
}
