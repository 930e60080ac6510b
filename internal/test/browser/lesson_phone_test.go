package browser

import (
	"fmt"
	"net/url"
	"testing"
)

// TestLessonOnAPhone checks that a step's text is in the window together with Next.
// Below two pictures, the reader scrolls to the text, and Next follows.
func TestLessonOnAPhone(t *testing.T) {
	h := explore(t)
	p := blank(t)
	p.size(390, 844, "light")
	for page, step := range map[string]string{"3": "18", "13": "17"} {
		p.to(h, "lesson", url.Values{"lesson": {"kip-966"}, "page": {page}, "step": {step}})
		p.wantInView(`[data-action="copy"]`)
		for _, offset := range []int{0, 300} {
			value[bool](p, `(y) => {
				scrollTo(0, y);
				if (document.querySelector('.theater[data-sides="2"]')) document.querySelector("[data-step-text]").scrollIntoView({ block: "end" });
				return true;
			}`, offset)
			if top, bottom := p.edges(`[data-action="next"]`, "top")[0], p.edges("[data-step-text]", "bottom")[0]; top < 0 || bottom > 845 {
				t.Errorf("page %s, scrolled by %d pixels: Next starts at %.0f, and the text ends at %.0f", page, offset, top, bottom)
			}
			p.picture(fmt.Sprintf("phone-lesson-%s-%d", page, offset))
		}
	}
	p.quiet(h)
}
