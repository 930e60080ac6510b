package cli

import (
	"os"
	"strings"
	"testing"

	"mc/internal/report/judge"
	"mc/internal/test/testtier"
)

// The counter violates Inv if and only if Fixed is FALSE and Max is at least 3.
func TestGridResults(t *testing.T) {
	testtier.Long(t)
	const bug = "grid: [{Fixed: [TRUE, FALSE], Max: [2, 3]}]\n"
	for _, c := range []struct {
		name, spec, flags string
		code              judge.Code
		text              string
	}{
		{"passes", "grid: [{Max: [1, 2]}, {Fixed: FALSE, Max: 2}]", "", judge.OK, "also at 3 grid points"},
		{"last combination", bug, "", judge.Safety, "at the grid point Fixed=FALSE Max=3"},
		{"JSON", bug, "--json", judge.Safety, "\"reported\":true"},
		{"CI report", bug, "--report github", judge.Safety, "(Counter.tla:10); at the grid point Fixed=FALSE Max=3"},
		{"rows are independent", "grid: [{Fixed: FALSE, Max: 2}, {Max: 4}]", "", judge.OK, "also at 2"},
		{"own search", "set: {Fixed: FALSE}\ngrid: [{Max: 1}]", "", judge.Safety, "FAILS (3 steps) Inv"},
		{"liveness", "check: [Done]\n" + bug, "", judge.Liveness, "Fixed=FALSE Max=3"},
		{"flag applies", "set: {Max: 1}\ngrid: [{Max: 3}]", "--set Fixed=FALSE", judge.Safety, "point Max=3"},
		{"flag selects", bug, "--set Max=2", judge.OK, "2 grid points not checked"},
		{"strict selection", bug, "--set Max=1 --strict", judge.Inconclusive, "4 grid points not checked"},
		{"limit", "grid: [{Max: [99, 1]}]", "--max-states 20", judge.Inconclusive, "point Max=99"},
		{"depth", "grid: [{Max: [99, 1]}]", "--max-depth 20", judge.Inconclusive, "point Max=99"},
		{"violation after a limit", "grid: [{Max: 99}, {Fixed: FALSE}]", "--max-states 20", judge.Safety, "point Fixed=FALSE"},
		{"timeout", "grid: [{Max: [2000000000, 1]}]", "--timeout 100ms", judge.Inconclusive, "time"},
		{"misspelled constant", "grid: [{Mux: 1}]", "", judge.BadConfig, "grid point Mux=1 of c.yaml"},
		{"control needs a point", noFix + "set: {Max: 1}\ngrid: [{Max: [2, 3]}]", "", judge.OK, "3 steps at the grid point Max=3"},
		{"control misses", noFix + "set: {Max: 1}\ngrid: [{Max: 2}]", "", judge.Unmet, "remove the control from the spec"},
		{"no rows", "grid: []", "", judge.Usage, "one or more rows"},
		{"mapping", "grid: {Max: 1}", "", judge.Usage, "one or more rows"},
		{"empty row", "grid: [{}]", "", judge.Usage, "sets no constant"},
		{"empty list", "grid: [{Max: []}]", "", judge.Usage, "one or more of these"},
		{"too large", "grid: [{A: [" + strings.Repeat("1,", 40) + "1], B: [" + strings.Repeat("1,", 40) + "1]}]", "", judge.Usage, "more than 1000"},
		{"proof", bug + "prove: {inductive: [Inv]}", "", judge.Usage, "only the search"},
	} {
		t.Run(c.name, func(t *testing.T) {
			counterWorkspace(t, c.spec)
			for range 2 { // The second run reads the cache.
				stdout, stderr := runLine(t, c.code, "check -q --cache cache c.yaml "+c.flags)
				wantText(t, strings.Join(strings.Fields(stdout+stderr), " "), c.text)
			}
		})
	}
}

func TestGridInOtherCommands(t *testing.T) {
	testtier.Long(t)
	counterWorkspace(t, "grid: [{Fixed: [TRUE, FALSE]}]")
	runLine(t, judge.Safety, "check -q c.yaml --dir saved -o t.json")
	for _, trace := range []string{"t.json", "c.yaml"} {
		out, _ := runLine(t, judge.OK, "replay "+trace)
		wantText(t, out, "Inv")
	}
	runLine(t, judge.OK, "shard init --run run c.yaml")
	runLine(t, judge.OK, "shard next --run run")
	runLine(t, judge.Safety, "shard show --run run")
	out, _ := runLine(t, judge.Inconclusive, "simulate c.yaml --walks 5 --strict")
	wantText(t, out, "2 grid points not checked")
}

func TestFailedGridSkipsOnlyItsModule(t *testing.T) {
	workspace(t, map[string]string{
		"s/Counter.tla": counterModule, "s/Counter.cfg": counterConfig, "s/a.yaml": counterSpec("a", ""),
		"t/Counter.tla": counterModule, "t/Counter.cfg": counterConfig, "t/b.yaml": counterSpec("b", ""),
		"s/c.yaml": counterSpec("c", "grid: [{Fixed: [TRUE, FALSE]}]"),
	})
	out, _ := runLine(t, judge.Safety, "check -q s t --report junit=j.xml --report sarif=s.json")
	wantText(t, out, "c  1 of 2 invariants violated; at the grid point Fixed=FALSE", "a  skipped, because c has a counterexample", "ok           b", "1 not as expected; 1 skipped")
	wantText(t, readText(t, "j.xml"), "skipped, because c has a counterexample")
}

func TestMissedControlExplainsItselfInASuite(t *testing.T) {
	counterWorkspace(t, noFix+"set: {Max: 2}")
	out, _ := runLine(t, judge.Unmet, "check -q c.yaml Counter.tla")
	wantText(t, out, "A control adds a known bug", "still passes with Fixed=FALSE", "1 not as expected; ")
}

func TestGridPointsThatCheckNothing(t *testing.T) {
	const spec = "name: g\nmodel: M.tla\ngrid: "
	workspace(t, map[string]string{
		"M.tla":     "---- MODULE M ----\nCONSTANT Mode\nVARIABLE x\nInit == x = Mode /\\ Mode # \"none\"\nNext == x' = x\nInv == x # \"fast\"\n====",
		"M.cfg":     `CONSTANT Mode = "safe" INIT Init NEXT Next INVARIANT Inv`,
		"bare.yaml": spec + `[{Mode: "fast"}]`, "quoted.yaml": spec + `[{Mode: '"fast"'}]`, "empty.yaml": spec + `[{Mode: '"none"'}]`,
	})
	runLine(t, judge.Safety, "check -q bare.yaml")
	runLine(t, judge.Safety, "check -q M.tla --set Mode=fast -o t.json")
	runLine(t, judge.OK, "replay t.json")
	runLine(t, judge.Unmet, "replay t.json --as M.tla --strict")
	runLine(t, judge.OK, "replay t.json --set Mode=safe")
	runLine(t, judge.Safety, "check -q quoted.yaml")
	stdout, _ := runLine(t, judge.Unmet, "check -q empty.yaml")
	wantText(t, stdout, "vacuous")
}

func TestCachedGridNoticesEdits(t *testing.T) {
	testtier.Long(t)
	const check = "check -q --cache cache g.yaml"
	files := map[string]string{
		"G.cfg":   "INIT Init NEXT Next INVARIANT Small CONSTANTS N = 1 Start = 0 CHECK_DEADLOCK FALSE",
		"g.yaml":  "name: g\nmodel: G.tla\ngrid: [{N: [2, 3]}]\n",
		"Lib.tla": "---- MODULE Lib ----\nLimit == 4\n====\n",
		"G.tla":   "---- MODULE G ----\nEXTENDS Naturals, Lib\nCONSTANTS N, Start\nVARIABLE x\nInit == x = Start\nNext == x < N + Start /\\ x' = x + 1\nSmall == x < Limit\n====\n",
	}
	for _, c := range []struct{ edit, flags string }{{"Limit == 4|Limit == 3", ""}, {"Start = 0|Start = 1", ""}, {"[2, 3]|[2, 4]", ""}, {"", " --set Start=1"}} {
		workspace(t, files)
		runLine(t, judge.OK, check)
		out, _ := runLine(t, judge.OK, check+" --json")
		wantText(t, out, `"cached":true`)
		if c.edit != "" {
			editFiles(t, files, c.edit)
		}
		runLine(t, judge.Safety, check+c.flags)
	}
}

func TestCachedGridNoticesTheSeed(t *testing.T) {
	testtier.Long(t)
	workspace(t, map[string]string{
		"G.cfg":  "INIT Init NEXT Next INVARIANT Small",
		"g.yaml": "name: g\nmodel: G.tla\ngrid: [{Fixed: '<- Random'}]\n",
		"G.tla": "---- MODULE G ----\nEXTENDS Naturals, TLC\nVARIABLE x\nFixed == 1\nRandom == RandomElement({2, 3})\n" +
			"ASSUME Fixed < 3\nInit == x = 0\nNext == x' = 1 - x\nSmall == x < 2\n====\n",
	})
	seen := map[judge.Code]bool{}
	for _, seed := range strings.Fields("0 1 2 3 4 5 0 1 2 3 4 5") {
		var out strings.Builder
		check := "check -q g.yaml --seed " + seed
		want := Main(lossySuite(false), strings.Fields(check+" --no-cache"), &out, &out)
		runLine(t, want, check+" --cache cache")
		seen[want] = true
	}
	if !seen[judge.OK] || len(seen) != 2 {
		t.Errorf("the seeds must both pass and fail, but give %v", seen)
	}
}

func TestCachedGridNoticesANewFile(t *testing.T) {
	workspace(t, map[string]string{
		"G.cfg":  "INIT Init NEXT Next INVARIANT Small CONSTANT UseFile = FALSE",
		"g.yaml": "name: g\nmodel: G.tla\ngrid: [{UseFile: 'TRUE'}]\n",
		"G.tla": "---- MODULE G ----\nEXTENDS Naturals, CSV\nCONSTANT UseFile\nVARIABLE x\n" +
			"Start == IF UseFile THEN CSVRecords(\"rows.csv\") ELSE 0\nInit == x = Start\nNext == x' = 1 - x\nSmall == x < 2\n====\n",
	})
	runLine(t, judge.OK, "check -q --cache cache g.yaml")
	if err := os.WriteFile("rows.csv", []byte("a\nb\nc\n"), 0o666); err != nil {
		t.Fatal(err)
	}
	runLine(t, judge.Safety, "check -q --cache cache g.yaml")
}

func TestCachedGridNoticesTheOptionsOfTheRun(t *testing.T) {
	workspace(t, map[string]string{
		"G.cfg":  "INIT Init NEXT Next CONSTANT Reads = FALSE",
		"g.yaml": "name: g\nmodel: G.tla\ngrid: [{Reads: 'TRUE'}]\n",
		"G.tla": "---- MODULE G ----\nEXTENDS TLC\nCONSTANT Reads\nVARIABLE x\n" +
			"ASSUME Reads => TLCGet(\"config\").seed = \"0\"\nInit == x = TRUE\nNext == x' = ~x\n====\n",
	})
	runLine(t, judge.OK, "check -q --cache cache g.yaml --seed 0")
	runLine(t, judge.Assumption, "check -q --cache cache g.yaml --seed 1")
}
