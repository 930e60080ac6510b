package cli

import (
	"strings"
	"testing"

	"mc/run/verdict"
)

func TestProveCases(t *testing.T) {
	for _, c := range []struct {
		line string
		code verdict.Code
		want string
	}{
		{"FullQueue --invariant TypeOK", verdict.Safety, "Put does not preserve NoOverflow"},
		{"FullQueue --invariant TypeOK --check none --max-length 3", verdict.OK, "holds-within-bounds; Put may take queue beyond the bounds"},
		{"FullQueue --invariant TypeOK --check none --max-length 4 --strict", verdict.OK, "No initial state or step leaves the bounds"},
		{"RetryLimit --invariant Ind", verdict.Safety, "retries' = 6"},
		{"NoStepInBounds --invariant Ind", verdict.Inconclusive, "vacuous; the initial predicate may choose stock beyond the bounds"},
		{"IntervalText --invariant Ind", verdict.Safety, "Inv does not follow from the lemmas"},
	} {
		module, flags, _ := strings.Cut(c.line, " ")
		stdout, _ := runLine(t, c.code, "prove testdata/prove/"+module+".tla "+flags)
		wantText(t, flat(stdout), c.want)
	}
}

func TestProveReportsAnExceededBound(t *testing.T) {
	evenWorkspace(t, nil)
	const text = "Add may take x beyond the bounds"
	stdout, _ := runLine(t, verdict.OK, proveEven+" --max-int 0 --json --report junit=r.xml --report sarif=r.sarif")
	wantText(t, stdout, `"max_int":0`, `"kind":"exceeded-bound"`, text)
	wantText(t, readText(t, "r.xml"), text)
	wantText(t, readText(t, "r.sarif"), "exceeded-bound", text)
}
