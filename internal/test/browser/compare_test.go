package browser

import (
	"net/url"
	"testing"
)

// TestComparePlayer checks that "Compare versions" has the start page's player, and states the verdict on the fix.
func TestComparePlayer(t *testing.T) {
	h := explore(t)
	query := course(spec(lossSpec), lossSteps)
	p := laptop(t, h, "worlds", query)
	p.onStep(7)
	p.wantText("[data-caption]", "kip-101: b2 follows b1", "The fix acts here")
	p.wantText(`[data-world="0"] [data-note]`, "b2 truncates")
	p.wantText(`[data-world="1"] [data-note]`, "b2 follows b1")
	p.wantText(`[data-world="0"] .chip`, "trace violates "+lossClaim)
	p.wantText(`[data-world="1"] .chip`, "no violation of "+lossClaim)
	p.wantText("[data-sentence]", "No run with these faults violates "+lossClaim)
	p.click(`[data-action="play"]`, "")
	p.onStep(9)
	p.wantVerdicts("lost", "safe")
	p.wantAligned("[data-lane]")
	p.wantText("#heading-differ", "after step 9")
	p.click(`[data-step="3"]`, "")
	p.onStep(3)
	p.click(`[data-switch="truncation"]`, "")
	p.settled("worlds")
	p.wantText(`[data-world="1"] .chip`, "trace violates "+lossClaim)
	p.onStep(3)
	p.click(`[data-action="step"]`, "")
	p.click(`[data-action="run"]`, "")
	p.stands(4)

	query.Set("other.process_crashes", "0")
	p.to(h, "worlds", query)
	p.onStep(5)
	p.wantText(`[data-world="1"] [data-note]`, "cannot take the step")
	p.wantText(`[data-world="1"] .chip`, "no fix")

	p.to(h, "worlds", url.Values{"model": {"die-hard"}})
	p.wantText("[data-caption]", "Initial state")
	p.quiet(h)
}

// TestReleasedComparisonLinks opens addresses in the form that earlier releases wrote.
func TestReleasedComparisonLinks(t *testing.T) {
	const trace = "spec=kip-101-data-loss&do=Produce+b1+all&do=Fetch+b2&do=Respond+b2&do=Fetch+b2&do=Kill+b2&do=Restart+b2&do=Learn+b2&do=Fence+b1&do=Learn+b2"
	h := explore(t)
	for _, c := range []struct {
		hash   string
		step   int
		record string // the state of r1 on b2 in the first version
	}{
		{"#worlds?" + trace + "&other.generation=kip-101", 7, "deleted"},
		{"#worlds?" + trace + "&at=3&other.generation=kip-101", 3, "uncommitted"},
		{"#start?tab=kip-101&step=4&do=Kill+b2&do=Restart+b2&do=Learn+b2&do=Kill+b1&do=Fence+b1&do=Learn+b2", 10, "lost"},
		{"#start?tab=kip-101&step=4&do=Kill+b2&do=Restart+b2&do=Kill+b1&do=Fence+b1&do=Learn+b2", 9, "committed"},
	} {
		p := open(t, h.URL+c.hash)
		p.onStep(c.step)
		p.wantText(`[data-world="0"] [data-lane="b2"] [data-state="`+c.record+`"]`, "r1")
		p.quiet(h)
	}
}
