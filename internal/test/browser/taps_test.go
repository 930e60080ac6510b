package browser

// This file checks that a repeated tap on a phone does not erase an answer.

import (
	"fmt"
	"slices"
	"strings"

	"github.com/chromedp/chromedp"
)

// phoneWidths are those of common phones, in pixels.
var phoneWidths = []int{375, 390, 412, 430}

// tapRepeatedly takes the next step of the solution on a random phone, and then taps the place of its button again.
// Reset must not be anywhere in the area that the menu has covered.
func (s *student) tapRepeatedly() {
	s.t.Helper()
	width, step := phoneWidths[s.random.IntN(len(phoneWidths))], lastReplicaSteps[s.length]
	s.size(width, 844, "light")
	defer s.size(1366, 768, "light")

	s.openNode(step[strings.LastIndex(step, " ")+1:])
	at := value[found](s.tab, find, `[data-action="choose"][data-name="`+step+`"]`, "")
	if at.Wrong != "" {
		s.t.Fatalf("%s cannot be tapped: %s", step, at.Wrong)
	}
	menuTop, menuBottom := s.edges("[data-chooser]", "top")[0], s.edges("[data-chooser]", "bottom")[0]
	s.do(chromedp.Do(s.ctx, chromedp.MouseClickXY(at.X, at.Y)))
	s.length++
	s.onStep(givenSteps + s.length)
	s.idle()

	const reset = `[data-action="reset-answer"]`
	if s.edges(reset, "bottom")[0] > menuTop && s.edges(reset, "top")[0] < menuBottom {
		s.t.Errorf("at %d pixels, Reset takes the place of the menu of %s", width, step)
	}
	link := s.link()
	s.do(chromedp.Do(s.ctx, chromedp.MouseClickXY(at.X, at.Y)))
	s.idle()
	if got := s.link(); !slices.Equal(got["do"], link["do"]) || got.Get("yaml") != link.Get("yaml") {
		s.t.Fatalf("at %d pixels, a second tap on %s changed the answer from %v to %v", width, step, link, got)
	}
	s.until("the grade has ended", `() => !document.querySelector("[data-progress]")`)
	// The tap may have shown a grade, a hint or another menu, so the page draws its address again.
	value[bool](s.tab, `() => dispatchEvent(new PopStateEvent("popstate"))`)
	s.settled("lesson")
	s.wantAnswer(fmt.Sprintf("a second tap on %s at %d pixels", step, width))
}
