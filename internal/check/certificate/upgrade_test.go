package certificate

import (
	"encoding/binary"
	"encoding/json"
	"os"
	"strings"
	"testing"
	"unicode/utf16"
)

func TestParseIgnoresFormatting(t *testing.T) {
	for _, name := range []string{"kafka", "ladder"} {
		data, err := os.ReadFile("../../testdata/released/f4025b4/" + name + ".cert.json")
		if err != nil {
			t.Fatal(err)
		}
		var content any
		if err := json.Unmarshal(data, &content); err != nil {
			t.Fatal(err)
		}
		text := string(data)
		want, err := Parse(data)
		if err != nil {
			t.Fatal(err)
		}
		sorted, _ := json.Marshal(content)
		wide, _ := binary.Append(nil, binary.LittleEndian, utf16.Encode([]rune("\ufeff"+text)))
		for form, variant := range map[string]string{
			"CRLF": strings.ReplaceAll(text, "\n", "\r\n"), "BOM": "\ufeff" + text, "trimmed": strings.TrimSpace(text),
			"tabs": strings.ReplaceAll(text, "  ", "\t"), "sorted": string(sorted), "UTF-16": string(wide),
			"escaped": strings.ReplaceAll(text, "/", `\/`),
		} {
			if f, err := Parse([]byte(variant)); err != nil || string(f.Text()) != string(want.Text()) {
				t.Errorf("%s, %s: content differs or error %v", name, form, err)
			}
		}
	}
}

func TestParseRejectsExtraContent(t *testing.T) {
	for _, c := range []struct{ member, want string }{
		{`"Verdict":"holds"`, "duplicate key"},
		{`"approved":true`, "unknown field"},
		{`"levels":[{},{}]`, "line 1: level 1 must have"},
		{`"rules":[` + strings.Repeat("{},", maxValues) + `{}]`, "limited to"},
		{`"init":[[[[[[[[[[]]]]]]]]]]`, "limited to"},
		{`"forgets":"` + strings.Repeat("x", 2*maxToken) + `"`, "longer than"},
	} {
		_, err := Parse(append([]byte("{"+c.member+","), sealed().Text()[1:]...))
		if err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%.30s: error %v, want %q", c.member, err, c.want)
		}
	}
}

func TestCompareIgnoresWordingAndUnusedAdditions(t *testing.T) {
	before, after := sealed(), sealed()
	before.Forgets, after.Forgets = "up to epochs", "ignoring epochs"
	before.Cut.Reasons, after.Cut.Reasons = []string{"max-depth 2"}, []string{"depth limit 2"}
	after.Model.Hash, after.Spec, after.Certifies = "new", Spec{"a", "b", "c"}, "all states"
	after.Constants["pauses"] = "0"
	after.Bounds = []Bound{{Name: "pauses", Stopped: 3}}
	after.Rules = append(after.Rules, Rule{Name: "Pause"})
	for depth := range 2 {
		if d := append(Compare(before, after, depth), Compare(after, before, depth)...); len(d) > 0 {
			t.Errorf("depth %d: %q", depth, d)
		}
	}
}

func TestSpotCheckDetectsChangedModel(t *testing.T) {
	for name, change := range map[string]func(*File){
		"missing level":    func(f *File) { f.Levels = f.Levels[:1] },
		"missing rule":     func(f *File) { f.Rules = nil },
		"missing property": func(f *File) { f.Properties = nil },
		"property kind":    func(f *File) { f.Properties[0].Kind = "sometimes" },
	} {
		after := sealed()
		change(after)
		if d := Compare(sealed(), after, 2); len(d) != 1 {
			t.Errorf("%s: %q", name, d)
		}
	}
}
