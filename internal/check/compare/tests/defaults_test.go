package compare_test

import (
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"testing"

	"mc/internal/cli"
	"mc/internal/report/judge"
	"mc/internal/test/testtier"
	"mc/model"
)

// Each constant of each check is set to the value that it already has.
func TestSpellingOutADefaultChangesNoVerdict(t *testing.T) {
	testtier.Long(t)
	run := func(args ...string) (verdicts string, constants map[string]any, code judge.Code) {
		var out strings.Builder
		code = cli.Main(kafkaSuite(), args, &out, io.Discard)
		var result struct {
			Constants  map[string]any
			Properties []struct {
				Name    string
				Verdict model.Verdict
			}
		}
		_ = json.Unmarshal([]byte(out.String()), &result) // A refused command has no result.
		return fmt.Sprint(code, result.Properties), result.Constants, code
	}
	for _, check := range []string{
		"--mode legacy --crashes 0 --check log-matching-below-hw",
		"--mode elr --replicas 2 --records 1 --power-failures 1 --strict",
		"--release 3.9 --replicas 2 --records 1 --crashes 0",
		// Any --set cancels the expectations of a spec, as --check does.
		"kip-101-data-loss --check committed-on-leader", "tla-kip-101-data-loss --check CommittedNeverLost",
	} {
		args := strings.Fields("check -q --json --workers 1 " + check)
		want, constants, _ := run(args...)
		tried, refused := 0, 0
		for _, name := range testtier.Sample(slices.Sorted(maps.Keys(constants)), 2) {
			value := fmt.Sprint(constants[name])
			switch got, _, code := run(append(args, "--set", name+"="+value)...); {
			case code == judge.Usage: // The constant has no meaning in this version.
				refused++
			case got != want:
				t.Errorf("%s with %s=%s: got %s, want %s", check, name, value, got, want)
			default:
				tried++
			}
		}
		if t.Logf("%s: %d constants agree, %d are refused", check, tried, refused); tried == 0 {
			t.Errorf("%s accepts none of its constants", check)
		}
	}
}

// Once the leader's invariant fails, the other part of its guarantee must not enlarge the search.
func TestSupersededInvariantCostsNoStates(t *testing.T) {
	testtier.Long(t)
	const check = "check -q -v --workers 1 --mode legacy"
	with := mc(t, check, judge.Safety)
	without := mc(t, check+" --check committed-on-leader --check every-hw-within-isr --check log-matching-below-hw --set state_reduction=on --symmetry on", judge.Safety)
	if got, want := after(with, "states generated, "), after(without, "states generated, "); got != want || got == "" {
		t.Errorf("got %q, want %q", got, want)
	}
}
