package tla_test

import (
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"mc/internal/tla/eval"
	"mc/internal/tla/resolve"
)

// otherResults matches the assumptions on which mc differs from TLC, as the documentation of package value explains.
var otherResults = regexp.MustCompile(strings.Join([]string{
	`AssertError`, // mc has a result, or another message
	`CardSingletonUnionDomain|CardPairK(ZeroNatKOneNat|OneNatKZeroNat)|TLCEvalMixed`, // a set with incomparable elements
	`ToString(Rcd|Fcn)Order|ToString\(kSubset\(2, 1\.\.12\)\)`,                       // the text shows how the value was written
}, "|"))

// TestCorpusAssumptions evaluates the suites with which TLC tests its values and standard modules.
func TestCorpusAssumptions(t *testing.T) {
	dir := filepath.Join(corpusDir(t), "tlaplus/tlaplus/tlatools/org.lamport.tlatools/test-model")
	for _, suite := range []string{"EmptySetEq", "KSubset", "ModuleSemantics", "NaturalsSemantics", "Normalization", "ValueSemantics"} {
		t.Run(suite, func(t *testing.T) {
			spec := must(resolve.Load(resolve.Options{Module: filepath.Join(dir, suite+"Assume.tla")}))
			program, checked := must(eval.Compile(spec, eval.Options{})), 0
			m := program.NewMachine()
			for _, f := range spec.Assumptions {
				if otherResults.MatchString(f.Span.Text()) {
					continue
				}
				checked++
				if holds, err := m.Holds(must(program.Formula(f.Expr)), nil, nil); !holds {
					t.Errorf("%s: %s is not true: %v", f.Span, f.Span.Summary(80), err)
				}
			}
			if t.Logf("%d of %d assumptions were checked", checked, len(spec.Assumptions)); checked < len(spec.Assumptions)/2 {
				t.Error("most assumptions were skipped")
			}
		})
	}
}
