package check_test

import (
	"io"
	"maps"
	"strings"
	"testing"

	"mc/explorer/simulate"
	"mc/internal/check"
	"mc/internal/check/load"
	"mc/internal/check/specfile"
	"mc/internal/report"
	"mc/internal/report/ci"
	"mc/internal/report/judge"
	"mc/internal/test/testtier"
	"mc/invariants/kafka"
	"mc/model"
)

type writeFunc = func(io.Writer) error

// formatsOf returns a writer for each output format.
func formatsOf(r *report.Report) map[string]writeFunc {
	formats := map[string]writeFunc{
		"text": func(w io.Writer) error { return r.Text(w, report.Style{}) },
		"line": func(w io.Writer) error { return r.Line(w, report.Style{}, 0) },
		"json": r.JSON,
	}
	for _, f := range ci.Formats() {
		formats[f.Name] = func(w io.Writer) error {
			return ci.Write(w, f.Name, &ci.Suite{Results: []ci.Result{{Name: "spec", Report: r}}})
		}
	}
	return formats
}

// wantWaiver checks a property with the given faults. An empty reason expects no waiver.
func wantWaiver(t *testing.T, property string, faults map[string]string, reason string) {
	set := map[string]string{"generation": "kip-320", "replicas": "2", "records": "0", "max_leader_epoch": "2"}
	maps.Copy(set, faults)
	q := request(t, set, 0, property)
	r, code := run(t, q)
	walks, err := q.Entry.Walk(t.Context(), q.Job, simulate.Options{Check: []string{property}, Walks: 200, Depth: 30, Seed: 1})
	want := map[bool]judge.Code{true: judge.OK, false: judge.Inconclusive}[reason == ""]
	isVacuous := r.Outcome.Properties[0].Verdict == model.Vacuous
	if isVacuous {
		want = judge.Unmet
	}
	if err != nil || code != want {
		t.Fatalf("exit code %d, error %v", code, err)
	}
	formats := formatsOf(r)
	formats["simulation"], formats["simulation json"] = func(w io.Writer) error { return walks.Text(w, report.Style{}) }, walks.JSON
	for name, write := range formats {
		var out strings.Builder
		if err := write(&out); err != nil || strings.Contains(out.String(), strings.TrimSpace("waived "+reason)) != (reason != "") {
			t.Errorf("%s: want the waiver %q, got the error %v and:\n%s", name, reason, err, &out)
		}
	}
	if code := check.JudgeSimulation(walks, q, false); code != want && !isVacuous {
		t.Errorf("the simulation gives %d, want %d", code, want)
	}
	q.Spec.Expect = map[string]specfile.Expectation{property: {Verdict: r.Outcome.Properties[0].Verdict}}
	if _, code := run(t, q); code != judge.OK || check.JudgeSimulation(walks, q, false) != judge.OK && !isVacuous {
		t.Errorf("a search or a simulation does not accept the expected verdict; the search gives %d", code)
	}
}

func TestEveryWaiverInEveryFormat(t *testing.T) {
	testtier.Long(t)
	m, _, err := kafka.Template.Build(nil)
	if err != nil {
		t.Fatal(err)
	}
	var afterPowerFailure kafka.State
	afterPowerFailure.Used.LossyCrashes = 1
	count := 0
	for _, p := range m.Properties {
		if p.Waived == nil {
			continue
		}
		count++
		t.Run(p.Name, func(t *testing.T) {
			wantWaiver(t, p.Name, map[string]string{"process_crashes": "1"}, "")
			if p.Waived(&afterPowerFailure) != "" {
				wantWaiver(t, p.Name, map[string]string{"power_failures": "1"}, "after a power failure")
			} else {
				wantWaiver(t, p.Name, map[string]string{"session_expirations": "2", "unclean_elections": "1"}, "after an unclean election")
			}
		})
	}
	if count < 12 {
		t.Errorf("only %d properties have a waiver", count)
	}
}

func TestWaiverWithWiderBounds(t *testing.T) {
	testtier.Long(t)
	q := request(t, map[string]string{"generation": "kip-320", "replicas": "2", "records": "0"}, 20_000, "hw-within-maximal-isr")
	q.Spec.Name, q.Widen, q.Strict = "own", load.Always, true
	if r, code := run(t, q); code != judge.Inconclusive || r.Outcome.Properties[0].Waived == "" {
		t.Errorf("exit code %d, property %+v", code, r.Outcome.Properties[0])
	}
	q.Strict = false
	if _, code := run(t, q); code != judge.OK {
		t.Errorf("a waiver beyond the user's bounds gives exit code %d", code)
	}
}
