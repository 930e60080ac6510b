package cli

import (
	"maps"
	"os"
	"strings"
	"testing"

	"mc/internal/report/judge"
	"mc/internal/test/testtier"
)

// wantWarning requires a text in the terminal, in JSON and in every CI report of a command that passes.
func wantWarning(t *testing.T, command, text string) {
	t.Helper()
	out, _ := runLine(t, judge.OK, command+" --report github --report markdown=r.md --report junit=r.xml --report sarif=r.sarif")
	terminal, annotations, _ := strings.Cut(out, "::warning")
	json, _ := runLine(t, judge.OK, command+" --json")
	for _, report := range []string{terminal, annotations, json, readText(t, "r.md"), readText(t, "r.xml"), readText(t, "r.sarif")} {
		wantText(t, flat(report), text)
	}
}

func TestDoubtsOfASavedTrace(t *testing.T) {
	testtier.Long(t)
	const fix = `|== At("in") = {}|== At("idle") = Clients`
	for name, c := range map[string]struct{ before, flags, edit, doubt string }{
		"renamed string":        {gateMode + `|Max = 1|Max = 1 Mode = "safe"`, "--set Mode=optimistic", "optimistic|fast", "the specification does not contain"},
		"string in a set":       {strings.Replace(gateMode, `Mode = "optimistic"`, `"optimistic" \in Mode`, 1) + `|Max = 1|Max = 1 Mode = {"safe"}`, "--set Mode={safe,optimistic}", "optimistic|fast", "the specification does not contain"},
		"nested comment":        {gateMode + `|Max = 1|Max = 1 Mode = "safe"`, "--set Mode=optimistic", `optimistic|fast|Alone ==|(* (* *) "optimistic" *) Alone ==`, "the specification does not contain"},
		"property and protocol": {"Alone|Alone ", "", "< 2|< 3" + fix, "the change redefines Alone"},
		"renamed constant":      {"Alone|Alone ", "", "Max|Limit" + fix, "assumes that Limit is the new name of Max"},
		"omitted setting":       {"Alone|Alone ", "", "VARIABLE|Cap == 2 VARIABLE|Max: 1|Max: 1, Cap: 1" + fix, "setting Cap=1"},
	} {
		t.Run(name, func(t *testing.T) {
			workspace(t, gateSuite)
			editFiles(t, gateSuite, c.before)
			runLine(t, judge.Safety, checkSuite+" --set Max=2 -o s/testdata/mc/ "+c.flags)
			editFiles(t, gateSuite, c.edit)
			wantWarning(t, checkSuite, c.doubt)
			runLine(t, judge.Inconclusive, checkSuite+" --strict")
			runLine(t, judge.Inconclusive, replaySaved)
		})
	}
}

func TestUnknownStringKeepsTheExitCodeOfItsSpec(t *testing.T) {
	testtier.Long(t)
	const warning = "which the specification does not contain"
	for _, edit := range []string{"Max: 1|Max: 2, Mode: hopeful", "set: {Max: 1}|grid: [{Mode: [safe, hopeful]}]",
		"set:|controls: {c: {set: {Max: 2, Mode: optimistic, Clients: '{\"a\", \"x\"}'}}}\nset:"} {
		workspace(t, gateSuite)
		editFiles(t, gateSuite, gateMode+`|Max = 1|Max = 1 Mode = "safe"|`+edit)
		wantWarning(t, checkSuite+" --strict", warning)
	}
	out, _ := runLine(t, judge.OK, "simulate -q s/Gate.tla --walks 5 --set Mode=hopeful")
	wantText(t, flat(out), warning)
	for _, known := range []string{"safe", "optimistic"} {
		if out, stderr := runLine(t, judge.OK, "check -q s/Gate.tla --set Mode="+known); strings.Contains(out+stderr, "warning") {
			t.Errorf("Mode=%s gets a warning:\n%s%s", known, out, stderr)
		}
	}
}

func TestLimitsDoNotBlameASavedTrace(t *testing.T) {
	testtier.Long(t)
	saveTraceOf(t, gateSuite)
	editFiles(t, gateSuite, gateFix)
	for _, limit := range []string{"--max-states 2", "--timeout 1ns"} {
		var out strings.Builder
		code := Main(lossySuite(false), strings.Fields(checkSuite+" "+limit), &out, &out)
		if text := flat(out.String()); code != judge.Inconclusive || strings.Contains(text, "delete") || strings.Contains(text, "record it again") {
			t.Errorf("%s: exit code %d\n%s", limit, code, text)
		}
	}
}

func TestCopiedSuiteJudgesItsOwnModule(t *testing.T) {
	testtier.Long(t)
	saveTraceOf(t, gateSuite)
	if err := os.CopyFS("copy", os.DirFS("s")); err != nil {
		t.Fatal(err)
	}
	editFiles(t, gateSuite, gateFix)
	runLine(t, judge.OK, checkSuite+" --strict")
	runLine(t, judge.Safety, "check -q copy --no-cache")
	runLine(t, judge.Unmet, "replay --strict copy/testdata/mc/gate.json")

	for _, file := range []string{"Gate.tla", "Gate.cfg"} { // The copy now checks only another module.
		if err := os.WriteFile("copy/"+strings.Replace(file, "Gate", "Door", 1), []byte(strings.Replace(gateSuite["s/"+file], "Gate", "Door", 1)), 0o600); err != nil {
			t.Fatal(err)
		}
		if err := os.Remove("copy/" + file); err != nil {
			t.Fatal(err)
		}
	}
	editFiles(t, map[string]string{"copy/gate.yaml": ""}, "Gate|Door")
	runLine(t, judge.Safety, "check -q copy --no-cache")

	editFiles(t, map[string]string{"copy/gate.yaml": ""}, "name: gate|name: door")
	wantWarning(t, "check -q copy --no-cache", "which is not in the suite")
	runLine(t, judge.Inconclusive, "check -q copy --no-cache --strict")
}

// Each edit keeps the recorded steps from violating the invariant, so only a new search can find the bug.
func TestCachedSearchOfASavedTraceNoticesEdits(t *testing.T) {
	testtier.Long(t)
	const check = "check -q s --cache cache"
	const slip = `Slip(c) == Move(c, "idle", IF (Open \/ Ajar) /\ Max = 2 THEN "in" ELSE "idle")`
	files := map[string]string{"s/Lib.tla": "---- MODULE Lib ----\nOpen == FALSE\n====\n"}
	for name, text := range gateSuite {
		files[name] = text
	}
	for _, edit := range []string{"Open == FALSE|Open == TRUE", "Ajar = FALSE|Ajar = TRUE", `(Open \/ Ajar)|TRUE`} {
		workspace(t, files)
		editFiles(t, files, "Naturals|Naturals, Lib|Clients, Max|Clients, Max, Ajar|Max = 1|Max = 1 Ajar = FALSE")
		runLine(t, judge.Safety, check+" --set Max=2 -o s/testdata/mc/")
		editFiles(t, files, gateFix+`|\/ Enter(c)|\/ Enter(c) \/ Slip(c)|Next ==|`+slip+" Next ==")
		first, _ := runLine(t, judge.OK, check)
		second, _ := runLine(t, judge.OK, check)
		wantText(t, flat(first), "A complete search finds no violation")
		wantText(t, flat(second), "A complete search finds no violation")
		editFiles(t, files, edit)
		runLine(t, judge.Safety, check)
	}
}

func TestCachedProofNoticesEdits(t *testing.T) {
	testtier.Long(t)
	const check = "check -q s --cache cache"
	files := map[string]string{
		"s/P.cfg":   "INIT Init NEXT Next INVARIANT Safe CONSTANT N = 2",
		"s/p.yaml":  "name: p\nmodel: P.tla\nprove: {inductive: [TypeOK, Small]}\n",
		"s/Lib.tla": "---- MODULE Lib ----\nStep == 1\n====\n",
		"s/P.tla": `---- MODULE P ----
EXTENDS Naturals, Lib
CONSTANT N
VARIABLE x
Init == x = 0
Next == x < N /\ x' = x + Step
TypeOK == x \in 0..9
Small == x <= N
Safe == x < 3
Tiny == x < 2
====
`}
	for _, edit := range []string{"Step == 1|Step == 3", "N = 2|N = 3", "x <= N|x <= 9", ", Small]|]", "INVARIANT Safe|INVARIANT Tiny", "prove:|set: {N: 3}\nprove:"} {
		workspace(t, files)
		first, _ := runLine(t, judge.OK, check+" --json")
		second, _ := runLine(t, judge.OK, check+" --json")
		if strings.Contains(first, `"cached"`) || !strings.Contains(second, `"cached":true`) {
			t.Fatalf("only the second proof should be cached:\n%s%s", first, second)
		}
		editFiles(t, files, edit)
		runLine(t, judge.Safety, check)
	}
}

func TestNestedSuiteKeepsItsTraces(t *testing.T) {
	saveTraceOf(t, gateSuite)
	runLine(t, judge.Safety, "check -q . --no-cache")
}

func TestSpecThatChecksAnotherModuleIsADoubt(t *testing.T) {
	testtier.Long(t)
	saveTraceOf(t, gateSuite)
	if err := os.WriteFile("s/Door.tla", []byte(strings.Replace(gateSuite["s/Gate.tla"], "Gate", "Door", 1)), 0o600); err != nil {
		t.Fatal(err)
	}
	editFiles(t, gateSuite, gateFix+"|model: Gate.tla|model: Door.tla\nconfig: Gate.cfg")
	runLine(t, judge.Safety, checkSuite)

	editFiles(t, map[string]string{"s/Door.tla": ""}, gateFix)
	wantWarning(t, checkSuite, "but the spec gate checks")
	runLine(t, judge.Inconclusive, replaySaved)
}

func TestProofThatReadsDataIsNotCached(t *testing.T) {
	testtier.Long(t)
	files := map[string]string{
		"s/P.cfg":  "INIT Init NEXT Next INVARIANT Safe",
		"s/d.json": `{"n": 2}`,
		"s/p.yaml": "name: p\nmodel: P.tla\nprove: {inductive: [TypeOK, Small]}\n",
		"s/P.tla": `---- MODULE P ----
EXTENDS Naturals, Json
VARIABLE x
Init == x = 0
Next == x < 2 /\ x' = x + 1
TypeOK == x \in 0..9
Small == x <= JsonDeserialize("s/d.json").n
Safe == x < 3
====
`}
	workspace(t, files)
	runLine(t, judge.OK, "check -q s --cache cache")
	editFiles(t, files, `"n": 2|"n": 9`)
	runLine(t, judge.Safety, "check -q s --cache cache")
}

func TestSpecOfAnotherModuleDoesNotExcuseATrace(t *testing.T) {
	testtier.Long(t)
	files := map[string]string{}
	for name, text := range gateSuite {
		files[strings.Replace(name, "s/", "s/one/", 1)] = text
		files[strings.Replace(name, "s/", "s/two/", 1)] = text
	}
	files["s/two/gate.yaml"] = "name: gate\nmodel: Gate.tla\nset: {Max: 2}\nexpect: {Alone: violated}\n"
	workspace(t, files)
	runLine(t, judge.OK, checkSuite)
	runLine(t, judge.Safety, "check -q --no-cache s/one/gate.yaml --set Max=2 -o s/testdata/mc/")
	runLine(t, judge.Safety, checkSuite)

	editFiles(t, map[string]string{"s/two/gate.yaml": ""}, "model: Gate.tla|model: ../one/Gate.tla\nconfig: Gate.cfg")
	runLine(t, judge.Safety, checkSuite)
}

func TestFormerLibraryOfARenamedSpecIsADoubt(t *testing.T) {
	testtier.Long(t)
	const library = "---- MODULE Lib ----\n====\n"
	files := map[string]string{"first/Lib.tla": library, "second/Lib.tla": library}
	maps.Copy(files, gateSuite)
	workspace(t, files)
	editFiles(t, gateSuite, "EXTENDS|EXTENDS Lib,|set:|library: [../first]\nset:")
	runLine(t, judge.Safety, checkSuite+" --set Max=2 -o s/testdata/mc/")
	editFiles(t, gateSuite, gateFix+"|name: gate|name: door")
	runLine(t, judge.OK, checkSuite+" --strict")
	editFiles(t, gateSuite, "../first|../second")
	wantWarning(t, checkSuite, "which no spec of its module names")
	runLine(t, judge.Inconclusive, checkSuite+" --strict")
}
