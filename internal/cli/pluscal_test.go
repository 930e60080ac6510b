package cli

import (
	"encoding/json"
	"fmt"
	"os"
	"strings"
	"testing"

	"mc/internal/report"
	"mc/internal/report/judge"
	"mc/internal/test/testtier"
)

func TestTranslationThatChangesTheMeaning(t *testing.T) {
	testtier.Long(t)
	for _, c := range []struct {
		name string
		line int
		code judge.Code
	}{
		{"MacroCapture", 7, judge.Inconclusive}, {"AlgorithmAbove", 2, judge.Inconclusive}, {"MacroCallFair", 6, judge.Liveness},
		{"TailCallFrame", 7, 14}, {"SharedLocalName", 5, 14}, {"ForeignLocal", 6, 14},
	} {
		t.Run(c.name, func(t *testing.T) {
			copyOf(t, "testdata/pluscal")
			module := c.name + ".tla"
			place := fmt.Sprintf("%s:%d", module, c.line)
			out, errors := runLine(t, c.code, "check "+module)
			if first, _, _ := strings.Cut(out, "\n"); c.code != 14 { // A failed assertion has no verdict.
				wantText(t, first, "the PlusCal translation changes the algorithm's meaning at "+place)
			}
			if strings.Count(out+errors, place+": the PlusCal translator")+strings.Count(errors, place+": warning: ") != 1 {
				t.Errorf("the cause does not appear once in %s%s", out, errors)
			}
			for _, format := range []string{"junit", "sarif", "markdown"} {
				runLine(t, c.code, "check "+module+" --report "+format+"=report")
				wantText(t, readText(t, "report"), "PlusCal transl")
			}
			for _, command := range []string{"check --json ", "check --report github "} {
				out, _ = runLine(t, c.code, command+module)
				wantText(t, out, "the PlusCal translator")
			}
			ofTLC := c.code
			if ofTLC == judge.Inconclusive {
				ofTLC = judge.OK
			}
			out, _ = runLine(t, ofTLC, "tlc "+module)
			wantText(t, out, "the PlusCal translator")
			_, errors = runLine(t, judge.OK, "translate "+module)
			wantText(t, errors, "mc: warning: "+place+":")
			out, errors = runLine(t, c.code, "check "+module)
			wantText(t, out+errors, "the PlusCal translator")
		})
	}
}

func TestTranslationWarningsInResults(t *testing.T) {
	copyOf(t, "testdata/pluscal")
	out, _ := runLine(t, judge.Inconclusive, "simulate MacroCapture.tla --walks 1")
	first, _, _ := strings.Cut(out, "\n")
	wantText(t, first, "changes the algorithm's meaning at MacroCapture.tla:7")
	out, _ = runLine(t, judge.Inconclusive, "check MacroCapture.tla --report github")
	wantText(t, out, "::warning file=MacroCapture.tla,line=7,")
	for _, command := range []string{"simulate --walks 1", "check"} {
		out, _ = runLine(t, judge.Inconclusive, command+" --json MacroCapture.tla")
		var result struct {
			Warnings []report.TranslationWarning `json:"translation_warnings"`
			Module   report.Module
		}
		if err := json.Unmarshal([]byte(out), &result); err != nil {
			t.Fatal(err)
		}
		if all := append(result.Warnings, result.Module.TranslationWarnings...); len(all) != 1 || all[0].File != "MacroCapture.tla" || all[0].Line != 7 {
			t.Errorf("%s: got %v", command, all)
		}
	}

	// With another name for the parameter, the translation is right and violates the invariant.
	fixed := strings.Replace(readText(t, "MacroCapture.tla"), "Visit(k) { Take(); last := k }", "Visit(j) { Take(); last := j }", 1)
	if err := os.WriteFile("MacroCapture.tla", []byte(fixed), 0o666); err != nil {
		t.Fatal(err)
	}
	if out, errors := runLine(t, judge.Safety, "check MacroCapture.tla --strict"); strings.Contains(out+errors, "PlusCal") {
		t.Errorf("got %s%s", out, errors)
	}
}

func TestIndentationMakesTranslationStale(t *testing.T) {
	copyOf(t, "testdata/pluscal")
	_, errors := runLine(t, judge.Safety, "check PcalIndent.tla")
	wantText(t, errors, "the translation is stale", "differ at Inv")
	runLine(t, judge.Safety, "simulate PcalIndent.tla --walks 1")
	out, _ := runLine(t, judge.Safety, "check PcalIndent.tla --report github")
	wantText(t, out, "::warning file=PcalIndent.tla,")
	runLine(t, judge.OK, "translate PcalIndent.tla")
	runLine(t, judge.Safety, "check PcalIndent.tla --strict")
	if _, err := os.Stat("PcalIndent.old"); err == nil {
		t.Error("a translation with a valid checksum was backed up")
	}
}

func TestTranslateKeepsHandwrittenText(t *testing.T) {
	copyOf(t, "testdata/pluscal")
	first := readText(t, "HandEdit.tla")
	second := strings.Replace(first, "Hand == 42", "Hand == 43", 1)
	for _, c := range [][2]string{{first, "HandEdit.old"}, {second, "HandEdit.1.old"}} {
		if err := os.WriteFile("HandEdit.tla", []byte(c[0]), 0o666); err != nil {
			t.Fatal(err)
		}
		out, _ := runLine(t, judge.OK, "translate HandEdit.tla")
		wantText(t, out, "saved a copy as "+c[1])
	}
	if readText(t, "HandEdit.old") != first || readText(t, "HandEdit.1.old") != second {
		t.Error("a backup differs from the module that it saved")
	}
	if got, want := readText(t, "HandEdit.tla"), strings.Replace(first, "Hand == 42\n", "", 1); got != want {
		t.Errorf("the module is\n%s", got)
	}
}
