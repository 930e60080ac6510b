package cli

import (
	"strings"
	"testing"

	"mc/internal/report/judge"
	"mc/internal/test/testtier"
)

func TestProveCases(t *testing.T) {
	testtier.Long(t)
	for _, c := range []struct {
		line string
		code judge.Code
		want string
	}{
		{"FullQueue --invariant TypeOK", judge.Safety, "Put does not preserve NoOverflow"},
		{"FullQueue --invariant TypeOK --check none --max-length 3", judge.OK, "proved within bounds; Put may take queue beyond the bounds"},
		{"FullQueue --invariant TypeOK --check none --max-length 4 --strict", judge.OK, "No initial state or step leaves the bounds"},
		{"RetryLimit --invariant Ind", judge.Safety, "retries' = 6"},
		{"NoStepInBounds --invariant Ind", judge.Safety, "stock' = -20"},
		{"NoStepInBounds --invariant Ind --max-int 3", judge.Inconclusive, "vacuous; the initial predicate may choose stock beyond the bounds"},
		{"AssumeOverNat --invariant Ind", judge.OK, "proved; the assumption at AssumeOverNat.tla:4 was not checked"},
		{"AssumeOverNat --invariant Ind --strict", judge.Inconclusive, "was not checked"},
		{"GuardedNat --invariant Ind --max-length 3", judge.OK, "proved within bounds; Write may take source"},
		{"NatReplaced --invariant Ind", judge.Safety, "The configuration replaces Nat"},
		{"PointwiseType --invariant Ind --max-int 3", judge.OK, "proved (exit 0)"},
		{"InlineSet --invariant Ind", judge.OK, "proved (exit 0)"},
		{"IntervalText --invariant Ind", judge.Safety, "Inv does not follow from the lemmas"},
	} {
		module, flags, _ := strings.Cut(c.line, " ")
		stdout, _ := runLine(t, c.code, "prove testdata/prove/"+module+".tla "+flags)
		wantText(t, flat(stdout), c.want)
	}
}

func TestProveChecksFiniteAssumptions(t *testing.T) {
	const infinite = `(\E n \in Nat : Start = 2 * n)`
	for assumption, code := range map[string]judge.Code{
		infinite: judge.Safety, infinite + ` /\ Start > 0`: judge.Assumption, infinite + ` /\ 1 \div Start \in Nat`: judge.Assumption,
		`\A n \in Nat : n < 9 => n # 8`: judge.Assumption,
	} {
		evenWorkspace(t, map[string]string{"Even.tla": strings.Replace(evenModule, `Start \in Int`, assumption, 1)})
		if runLine(t, code, proveEven+" --check Small -o step.json"); code == judge.Safety {
			runLine(t, judge.OK, "replay step.json")
		}
		runLine(t, judge.Assumption, "check Even.tla")
	}
}

func TestProveReportsAnExceededBound(t *testing.T) {
	evenWorkspace(t, nil)
	const text = "Add may take x beyond the bounds"
	stdout, _ := runLine(t, judge.OK, proveEven+" --max-int 0 --json --report junit=r.xml --report sarif=r.sarif")
	wantText(t, stdout, `"max_int":0`, `"kind":"exceeded-bound"`, text)
	wantText(t, readText(t, "r.xml"), text)
	wantText(t, readText(t, "r.sarif"), "exceeded-bound", text)
}
