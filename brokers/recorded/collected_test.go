package recorded

import (
	"slices"
	"strings"
	"testing"

	"mc/internal/forensics/dataloss"
	"mc/internal/forensics/recording"
	"mc/internal/forensics/windows"
	"mc/internal/test/testtier"
	"mc/model/evidence"
)

// quickVariations are the variations of the default test tier.
var quickVariations = map[string][]string{
	"p01": {"midnight-compose", "rotated", "no-state-changes"},
	"e11": {"info", "stock-layout", "kubectl", "utc-5", "clock-behind", "clock-ahead", "midnight", "similar-names",
		"mid-life", "dump-ends-early", "empty-logs", "one-log-ends-early"},
}

// TestVariations checks that the form in which logs are collected never changes
// a data verdict and never causes a contradiction.
func TestVariations(t *testing.T) {
	testtier.Long(t)
	for name, in := range incidents {
		plain := loadBundle(t, in.archive)
		for _, v := range in.variations() {
			if !testtier.Full() && !slices.Contains(quickVariations[name], v.name) {
				continue
			}
			t.Run(name+"/"+v.name, func(t *testing.T) {
				b := plain.clone()
				v.apply(b)
				path := b.write(t)
				in.checkVerdicts(t, v, path)
				if _, detailed := lost[in.archive]; detailed {
					in.checkMatching(t, v, path)
				}
			})
		}
	}
}

// checkMatching requires the right result from every recording that counts as complete.
func (in incident) checkMatching(t *testing.T, v variation, path string) {
	if c, err := recording.Inspect(path, evidence.Options{}); err != nil || !c.Complete() {
		if v.matches {
			t.Errorf("the recording is incomplete: %+v, %v", c, err)
		}
		return
	}
	r, m, out, err := validate(t, path, nil, 50_000)
	if err != nil || !out.Found {
		t.Fatalf("the recording is complete but does not match: %v; stuck at %s", err, told(r, out))
	}
	if got := strings.Join(broken(m, out), " "); got != lost[in.archive] {
		t.Errorf("the trace violates %q, want %q", got, lost[in.archive])
	}
}

func (in incident) checkVerdicts(t *testing.T, v variation, path string) {
	report, err := dataloss.Analyze(t.Context(), []string{path}, dataloss.Options{})
	if err != nil {
		t.Fatal(err)
	}
	checker, err := windows.NewChecker(windows.Options{MaxStates: 1000})
	if err != nil {
		t.Fatal(err)
	}
	seen := 0
	for _, p := range report.Partitions {
		if slices.Contains(in.neighbors(), p.Name()) {
			continue
		}
		seen++
		if r := checker.Check(t.Context(), report, p); r.Verdict == windows.Contradicted {
			t.Errorf("%s is contradicted: %s", p.Name(), r.Reason)
		}
		want := dataloss.NoLossSeen
		if p.Name() == in.partition && in.last > 0 {
			want = dataloss.Lost
		}
		switch {
		case p.Verdict == dataloss.Unknown && (v.removes || v.partial && want != dataloss.Lost):
			if !slices.ContainsFunc(p.Gaps, func(g dataloss.Gap) bool { return g.Collect != "" }) {
				t.Errorf("%s is unknown without advice on what to collect", p.Name())
			}
		case in.allCrashed && want != dataloss.Lost:
			// Only the election after the crash may break the chain of custody.
			broken := slices.DeleteFunc(slices.Clone(p.Custody), func(l dataloss.Link) bool { return !l.Broken })
			if p.Verdict != dataloss.Unknown || len(broken) != 1 || len(p.Gaps) != 1 {
				t.Errorf("%s: %s, want one missing link; gaps %v", p.Name(), p.Verdict, p.Gaps)
			}
		case p.Verdict != want:
			t.Errorf("%s: %s, want %s; gaps %v; findings %v", p.Name(), p.Verdict, want, p.Gaps, p.Findings)
		case want == dataloss.Lost:
			if f := p.Findings[0]; f.First != in.first+v.base || f.Last != in.last+v.base {
				t.Errorf("%s lost offsets %d to %d, want %d to %d", p.Name(), f.First, f.Last, in.first+v.base, in.last+v.base)
			}
		}
	}
	if seen > in.partitions || seen < in.partitions && !v.removes {
		t.Errorf("the report has %d partitions, want %d", seen, in.partitions)
	}
}
