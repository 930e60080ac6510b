package browser

import (
	"fmt"
	"net/url"
	"slices"
	"strings"
	"testing"
)

func TestGoalAndPictureFitAPhone(t *testing.T) {
	h := explore(t)
	p := blank(t)
	p.size(390, 844, "light")
	for lesson, exercises := range map[string]int{"kip-101": 2, "kip-279": 2, "kip-320": 2, "kip-497": 1, "kip-903": 2, "kip-966": 2} {
		p.to(h, "lesson", url.Values{"lesson": {lesson}})
		for n := 1; n <= exercises; n++ {
			p.openExercise(n)
			p.wantInView("[data-goal], [data-lane]")
			p.picture(fmt.Sprint("start-", lesson, "-", n))
		}
	}
	p.quiet(h)
}

func TestStatusesLookDifferent(t *testing.T) {
	h := explore(t)
	p := laptop(t, h, "lesson", lastReplicaLink())
	statusOfColor := map[string]string{}
	for _, c := range []struct {
		name, status, text string
		steps              []string
	}{
		{"start", "reachable", "5 steps away", nil},
		{"stuck", "dead-end", "can no longer be reached", []string{"LossyCrash b1", "Restart b1"}},
		{"long", "dead-end", "reaches the goal with 7 added steps", slices.Concat([]string{"Respond b2", "Respond b3"}, lastReplicaSteps)},
		{"solved", "reached", "You have reached the goal.", lastReplicaSteps},
	} {
		p.paste(lastReplicaLink(c.steps...))
		p.idle()
		p.wantCoach(c.status, c.text)
		for _, theme := range themes {
			for _, width := range []int{390, 1280} {
				p.size(width, 844, theme)
				p.wantInView("[data-goal], [data-lane], [data-coach]")
				p.picture(fmt.Sprint("exercise-", c.name, "-", width, "-", theme))
			}
			color := value[string](p, `() => getComputedStyle(document.querySelector("[data-exercise-status]")).backgroundColor`)
			if other, isUsed := statusOfColor[color]; isUsed && other != c.status {
				t.Errorf("%s and %s both have the color %s", other, c.status, color)
			}
			statusOfColor[color] = c.status
		}
		p.grade()
		p.picture("graded-" + c.name)
		p.refuseText("[data-exercise-status]", "Undo")
	}
	p.quiet(h)
}

func TestSolvedExerciseIsShort(t *testing.T) {
	p := laptop(t, explore(t), "lesson", lastReplicaLink(lastReplicaSteps...))
	p.idle()
	p.wantCorrect()
	text := p.visible("[data-page]")[0]
	words := len(strings.Fields(text))
	if t.Log(words, "words"); words > 300 {
		t.Errorf("got %d words, want at most 300:\n%s", words, text)
	}
	for _, phrase := range []string{"Cause (step 11)", "Fixed by", "the goal"} {
		if n := strings.Count(text, phrase); n != 1 {
			t.Errorf("%q appears %d times, want once", phrase, n)
		}
	}
}
