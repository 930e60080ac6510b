package main

import (
	"bytes"
	"encoding/json"
	"path"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"testing"

	"mc/internal/forensics/assess"
	"mc/internal/matrix"
	"mc/internal/report"
	"mc/internal/test/testtier"
	"mc/model"
	"mc/model/profile/wording"
)

var comparedReleases = []string{"2.8", "3.9", "4.3"}

// decodeResult decodes the JSON result of a command, whatever its verdict.
func decodeResult(t *testing.T, result any, args ...string) {
	t.Helper()
	var stdout, stderr bytes.Buffer
	code := mc(append(args, "-q", "--json"), &stdout, &stderr)
	if err := json.Unmarshal(stdout.Bytes(), result); err != nil {
		t.Fatalf("mc %q: exit code %d: %v\n%s", args, code, err, &stderr)
	}
}

func TestCheckOnReleaseAgreesWithMatrix(t *testing.T) {
	testtier.Long(t)
	var all []string
	for _, file := range shipped.Specs.Paths() {
		if strings.HasSuffix(file, "-broken.yaml") {
			all = append(all, strings.TrimSuffix(path.Base(file), ".yaml"))
		}
	}
	for _, spec := range testtier.Pick([]string{"kafka-13091-broken", "kafka-13207-search-broken", "kafka-18991-broken"}, all) {
		t.Run(spec, func(t *testing.T) {
			if s, err := shipped.Embedded(spec); err == nil && len(s.Check)+len(s.Expect) == 0 {
				t.Skip("the spec has no property, and therefore no row")
			}
			var table matrix.Table
			if decodeResult(t, &table, "matrix", spec, "--no-cache", "--columns", strings.Join(comparedReleases, ",")); len(table.Rows) == 0 {
				t.Fatal("the matrix has no rows")
			}
			for _, row := range table.Rows {
				for i, cell := range row.Cells {
					if cell.Verdict == matrix.NotApplicable {
						continue
					}
					if cell.Verdict == matrix.Waits { // Progress stops only at a bound.
						cell.Verdict = string(model.HoldsWithinBounds)
					}
					args := []string{"check", spec, "--release", comparedReleases[i], "--check", row.Property}
					if !row.Script {
						args = append(args, "--max-states", strconv.FormatUint(row.Limit, 10))
					}
					type property struct{ Name, Verdict string }
					var result struct{ Properties []property }
					decodeResult(t, &result, args...)
					if !slices.ContainsFunc(result.Properties, func(p property) bool {
						return p.Name == row.Property && (p.Verdict == cell.Verdict || cell.Verdict == matrix.Bound && p.Verdict != matrix.Violated)
					}) {
						t.Errorf("mc %q: got %v, but the matrix has %s", args, result.Properties, cell.Verdict)
					}
				}
			}
		})
	}
}

// A widened check of a release tries the faults of the built-in specs, so the test omits losses that have no spec.
func TestReleaseCheckNamesLossesOfAssess(t *testing.T) {
	testtier.FullOnly(t)
	for _, release := range comparedReleases {
		t.Run(release, func(t *testing.T) {
			var assessed struct{ Found []assess.Finding }
			var checked struct{ Causes []report.Cause }
			decodeResult(t, &assessed, "assess", "--fail-on", "none", "--release", release)
			decodeResult(t, &checked, "check", "--model", "kafka", "--release", release)
			losses := slices.DeleteFunc(assessed.Found, func(f assess.Finding) bool { return !f.Loss || f.Spec == "" })
			if len(losses) == 0 {
				t.Fatal("mc assess found no loss")
			}
			for _, f := range losses {
				fixes := func(k report.Key) bool {
					finding, _ := wording.Stored("kafka").FindingFixedBy(k.Name + "=" + k.Value)
					return finding.Spec == f.Spec
				}
				if !slices.ContainsFunc(checked.Causes, func(c report.Cause) bool {
					return slices.Contains(f.Refs, c.Ticket) || slices.ContainsFunc(c.Keys, fixes)
				}) {
					t.Errorf("mc check does not name %s %v among %+v", f.Harm, f.Refs, checked.Causes)
				}
			}
		})
	}
}

func TestReleaseInSetEqualsTheFlag(t *testing.T) {
	testtier.Long(t)
	type result struct {
		Spec       string
		Constants  map[string]any
		Properties []struct{ Name, Verdict string }
	}
	for _, release := range []string{"2.8", "4.3", "hw-truncation", "kip-966"} {
		for _, flags := range []string{"--replicas 2 --records 1", "kafka --power-failures 1 --set replication.factor=2 --set records=1"} {
			check := func(selector ...string) (r result) {
				decodeResult(t, &r, slices.Concat([]string{"check", "--max-states", "500", "--workers", "1"}, strings.Fields(flags), selector)...)
				return r
			}
			want := check("--release", release)
			if len(want.Properties) == 0 {
				t.Fatalf("--release %s %s checks no property", release, flags)
			}
			for _, key := range []string{"release", "generation"} {
				if got := check("--set", key+"="+release); !reflect.DeepEqual(got, want) {
					t.Errorf("--set %s=%s %s gives\n%v, want\n%v", key, release, flags, got, want)
				}
			}
		}
	}
}
