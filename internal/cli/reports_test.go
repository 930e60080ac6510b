package cli

import (
	"regexp"
	"slices"
	"testing"

	"mc/internal/report/judge"
)

func TestReportPathsAreRelativeToTheRepository(t *testing.T) {
	workspace(t, map[string]string{
		".git/HEAD": "", "lib/Base.tla": "---- MODULE Base ----\nVARIABLE s\nAdd(t) == s' = s \\cup t\n====\n", "specs/Brace.cfg": braceConfig,
		"specs/Brace.tla": "---- MODULE Brace ----\nEXTENDS Base\nInit == s = {}\nNext == Add({0})\nInv == s # {0}\n====\n",
		"specs/s.yaml":    "name: s\nmodel: Brace.tla\nlibrary: [../lib]\n",
	})
	t.Chdir("specs")
	for _, spec := range []string{"Brace.tla --library ../lib", "s.yaml"} {
		stdout, _ := runLine(t, judge.Safety, "check "+spec+" --report github --report sarif=r.sarif --report junit=r.xml")
		wantText(t, stdout, "::error file=specs/Brace.tla,line=5,")
		wantText(t, readText(t, "r.xml"), `file="specs/Brace.tla" line="5"`)
		sarif := readText(t, "r.sarif")
		wantText(t, sarif, "s # {{0}}", "Add({{0}})")
		uris := regexp.MustCompile(`"uri": ".*"`).FindAllString(sarif, 2)
		if want := []string{`"uri": "specs/Brace.tla"`, `"uri": "lib/Base.tla"`}; !slices.Equal(uris, want) {
			t.Errorf("%s: got %v, want %v", spec, uris, want)
		}
	}
}

func TestSequenceDiagramsKeepFormulas(t *testing.T) {
	workspace(t, map[string]string{"Brace.tla": braceModule, "Brace.cfg": braceConfig, "Base.tla": baseModule})
	runLine(t, judge.Safety, "check Brace.tla -o t.json")
	for format, want := range map[string]string{"sequence": "s #35; {0}", "plantuml": "s # {0}", "markdown": "s # {0}", "svg": "s # {0}"} {
		stdout, _ := runLine(t, judge.OK, "show t.json --format "+format)
		wantText(t, stdout, want, "Add({0})")
	}
}
