package browser

// This file checks what the lessons tell a beginner.

import (
	"net/url"
	"testing"
)

func TestFixMarkDescribesTheFix(t *testing.T) {
	h := explore(t)
	p := blank(t)
	for _, c := range []struct{ lesson, page, step, version string }{
		{"kip-101", "5", "7", "With KIP-101:"},
		{"kip-966", "8", "15", "With ELR:"},
	} {
		p.to(h, "lesson", url.Values{"lesson": {c.lesson}, "page": {c.page}, "step": {c.step}})
		p.wantText("[data-caption]", c.version, "The fix acts here")
	}
	p.quiet(h)
}
