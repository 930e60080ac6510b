package browser

// This file checks that a solution persists apart from the draft, and that a student can hand it in.

import (
	"net/url"
	"slices"
	"strings"
	"testing"
)

func TestSolutionIsKeptUntilForgotten(t *testing.T) {
	h := explore(t)
	p := laptop(t, h, "lesson", predictionLink(noPrediction))
	p.fillBlanks("3", "2", "3", "2")
	p.wantCorrect()
	p.reload()
	p.wantText("[data-grade]", "Correct")
	p.click(`[data-action="reset-answer"]`, "")
	p.fillBlanks("1", "1", "1", "1")

	p = p.sibling()
	p.to(h, "lesson", predictionLink(noPrediction))
	p.wantText("[data-solved]", "You have solved this exercise")
	p.click(`[data-action="show-solution"]`, "")
	if got := strings.Join(p.link()["blank"], ""); got != rightPrediction {
		t.Errorf("the solution is %q", got)
	}
	summary := url.Values{"lesson": {"kip-101"}, "page": {"999"}}
	for _, c := range [][2]string{{"keep", ": solved"}, {"confirm-forget", "not solved yet"}} {
		p.paste(summary)
		p.click(`[data-action="forget"]`, "")
		p.click(`[data-action="`+c[0]+`"]`, "")
		p.reload()
		p.wantText("[data-page]", c[1])
	}
	p.quiet(h)
}

func TestLinkIsNotStoredAsASolution(t *testing.T) {
	h := explore(t)
	p := laptop(t, h, "lesson", lastReplicaLink(lastReplicaSteps...))
	for _, browse := range []func(){func() {}, p.reloadLesson, func() { p.previous(); p.next() }} {
		browse()
		p.wantCoach("reached")
		p.idle()
		p.wantCorrect()
		if notices := p.visible("[data-solved]"); len(notices) > 0 {
			t.Fatalf("the page says %q", notices)
		}
	}
	p.click(`[data-action="adopt-answer"]`, "Keep it as my solution")
	p.wantText("[data-solved]", "You have solved this exercise")

	p.paste(lastReplicaLink("Fence b3", "Fence b2", "LossyCrash b1", "Restart b1", "Learn b1"))
	p.wantCoach("reached")
	p.idle()
	p.click(`[data-action="show-solution"]`, "")
	if got := p.link()["do"]; !slices.Equal(got, lastReplicaSteps) {
		t.Errorf("another link has replaced the solution with %q", got)
	}
	p.quiet(h)
}

func TestSolutionOfAnEarlierReleaseIsKept(t *testing.T) {
	h := explore(t)
	p := laptop(t, h, "lesson", predictionLink(rightPrediction))
	value[bool](p, `(file, answer) => {
		sessionStorage.setItem("mc-kept kip-101-exercise-1", "draft 1-2");
		sessionStorage.setItem("mc-draft 1-2", answer);
		sessionStorage.setItem("mc-kip-101-exercise-1 " + file, "correct");
		return true;
	}`, p.answerFile(), "#lesson?blank=3&blank=2&blank=3&blank=2")
	p.paste(url.Values{"lesson": {"kip-101"}, "page": {"999"}})
	p.reload() // A new release takes effect when the page loads.
	p.wantText("[data-page]", ": solved")
}

func TestAnswerCanBeHandedIn(t *testing.T) {
	p := laptop(t, explore(t), "lesson", lastReplicaLink(lastReplicaSteps...))
	p.wantCoach("reached")
	got := value[[]string](p, `async () => {
		const handed = [];
		navigator.clipboard.writeText = async (text) => handed.push(text);
		URL.createObjectURL = (file) => (handed.push(file.text()), "#");
		HTMLAnchorElement.prototype.click = () => {};
		for (const name of ["copy", "download-answer"]) document.querySelector("[data-action=" + name + "]").click();
		return Promise.all(handed);
	}`)
	if want := []string{value[string](p, "() => location.href"), p.answerFile()}; !slices.Equal(got, want) {
		t.Errorf("the buttons hand in %q, want %q", got, want)
	}
}

func TestFailedHintCanBeRepeated(t *testing.T) {
	p := laptop(t, explore(t), "lesson", lastReplicaLink(lastReplicaSteps[:3]...))
	p.wantCoach("reachable")
	value[bool](p, `() => {
		const send = XMLHttpRequest.prototype.send;
		XMLHttpRequest.prototype.send = function () {
			XMLHttpRequest.prototype.send = send;
			this.onerror();
		};
		return true;
	}`)
	p.click(`[data-action="step-back"]`, "Undo")
	p.wantCoach("unknown", "annot reach")
	p.click(`[data-action="hint"]`, "Hint")
	p.wantCoach("reachable", "Next:")
	value[bool](p, `() => document.querySelector("[data-action=hint]").dispatchEvent(new MouseEvent("click", { detail: 2 }))`)
	if got := p.link()["do"]; len(got) != 2 {
		t.Errorf("a double click on Hint leads to the answer %q", got)
	}
}
