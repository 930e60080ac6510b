package browser

// This file compares an exercise with a reference of what the student last saw and what was last graded.

import (
	"cmp"
	"math/rand/v2"
	"net/url"
	"strings"
	"testing"
)

// The prediction of the KIP-101 lesson has four blanks, and the summary follows it.
const predictionPage, rightPrediction, noPrediction = "9", "3232", ""

func predictionLink(digits string) url.Values {
	return url.Values{"lesson": {"kip-101"}, "page": {predictionPage}, "blank": strings.Split(digits, "")}
}

// A predictor works on the prediction. Its fields are the reference, which knows nothing of drafts.
type predictor struct {
	*tab
	kept       string       // the answer to which the lesson must return
	isAccepted bool         // rightPrediction has been graded as the student's own
	isLinked   bool         // rightPrediction last came from a link
	resetAt    map[int]bool // the entries of the history that Reset has left

	isOnExercise bool
	back, ahead  int    // the entries of the history before and after the current one
	log          string // the moves so far
}

func (p *predictor) shown() string {
	return value[string](p.tab, `() => [...document.querySelectorAll("[data-blank]")].map((field) => field.value).join("")`)
}

// move makes a move if it is possible, and updates the reference.
func (p *predictor) move(move string) {
	verb, digits, _ := strings.Cut(move, " ")
	switch {
	case verb == "back" && p.back > 0:
		p.browse(-1)
	case verb == "forward" && p.ahead > 0:
		p.browse(1)
	case verb == "link" && p.link().Encode() != predictionLink(digits).Encode():
		p.paste(predictionLink(digits))
		p.isLinked = p.isLinked || digits == rightPrediction && p.kept != digits
		p.kept = cmp.Or(digits, p.kept)
		p.arrive(true)
	case verb == "turn" && p.isOnExercise:
		p.next()
		p.arrive(false)
	case verb == "turn":
		p.previous()
		p.arrive(true)
	case verb == "reload":
		p.reload()
	case !p.isOnExercise:
		return
	case verb == "type":
		p.fillBlanks(strings.Split(digits, "")...)
		p.kept, p.isLinked = digits, p.isLinked && digits != rightPrediction
	case verb == "reset":
		if p.shown() != noPrediction {
			p.resetAt[p.back] = true
			p.arrive(true)
		}
		p.click(`[data-action="reset-answer"]`, "")
		p.kept = noPrediction
	case verb == "grade":
		p.kept = p.shown()
		p.isAccepted = p.grade() == "Correct" && !p.isLinked || p.isAccepted
	default:
		return
	}
	p.log += move + ", "
	p.compare(verb != "back" && verb != "forward" && verb != "reload" && move != "link")
}

// arrive notes a new entry of the history.
func (p *predictor) arrive(isOnExercise bool) {
	p.isOnExercise, p.back, p.ahead = isOnExercise, p.back+1, 0
	delete(p.resetAt, p.back)
}

// browse presses Back or Forward. An older entry replaces the kept answer only to undo a Reset.
func (p *predictor) browse(direction int) {
	p.travel(direction)
	p.back, p.ahead = p.back+direction, p.ahead-direction
	p.isOnExercise = p.link().Get("page") == predictionPage
	if p.resetAt[p.back] && p.kept == noPrediction {
		p.kept = p.shown()
	}
	delete(p.resetAt, p.back)
}

func (p *predictor) compare(showsKept bool) {
	p.t.Helper()
	if !p.isOnExercise {
		summary := strings.Join(p.visible("[data-page]"), "")
		if isSolved := strings.Contains(summary, ": solved"); p.isSummary() && isSolved != p.isAccepted {
			p.t.Fatalf("after %sthe kept answer is %q, but the summary says:\n%s", p.log, p.kept, summary)
		}
		return
	}
	shown, linked := p.shown(), strings.Join(p.link()["blank"], "")
	if shown != linked || showsKept && shown != p.kept {
		p.t.Fatalf("after %sthe page shows %q and its address has %q; the kept answer is %q", p.log, shown, linked, p.kept)
	}
}

func (p *predictor) isSummary() bool { return len(p.visible("[data-complete]")) > 0 }

func newPredictor(t *testing.T, h *host) *predictor {
	return &predictor{tab: laptop(t, h, "lesson", predictionLink(noPrediction)), isOnExercise: true, resetAt: map[int]bool{}}
}

func TestHistoryReturnsToAnAnswer(t *testing.T) {
	h := explore(t)
	for moves, want := range map[string]string{
		"type 3232,grade,turn,link,back,back,grade,turn,turn":          rightPrediction,
		"type 3232,grade,turn,link,type 1111,back,back,turn,turn":      "1111",
		"type 3232,grade,turn,turn,type 1111,back,back":                rightPrediction,
		"type 1111,turn,turn,reset,back":                               "1111",
		"type 1111,reset,back,turn,turn":                               "1111",
		"type 1111,reset,type 2222,back,turn,turn":                     "2222",
		"type 1111,turn,turn,type 2222,back,back,turn,turn":            "2222",
		"type 1111,turn,link 2222,back,back,reload,turn,turn":          "2222",
		"type 1111,turn,link 2222,back,back,grade,turn,reload,turn":    "1111",
		"turn,link 2222,back,back,forward,forward,back,back,turn,turn": "2222",
	} {
		p := newPredictor(t, h)
		for move := range strings.SplitSeq(moves, ",") {
			p.move(move)
		}
		if got := p.shown(); got != want {
			t.Errorf("after %s, the page shows %q, want %q", moves, got, want)
		}
		p.quiet(h)
	}
}

func TestExerciseFollowsTheReference(t *testing.T) {
	h := explore(t)
	moves := strings.Split("type 3232,type 3232,type 1111,type 2222,grade,grade,reset,link,link 3232,link 1111,turn,turn,turn,turn,back,back,back,back,back,forward,forward,reload", ",")
	for seed := range uint64(3) {
		p, random := newPredictor(t, h), rand.New(rand.NewPCG(seed, 0))
		for range 80 { // A browser keeps only the last 50 entries, and a third of the moves add one.
			p.move(moves[random.IntN(len(moves))])
		}
		p.quiet(h)
	}
}

func TestBackUndoesAReset(t *testing.T) {
	p := laptop(t, explore(t), "lesson", lastReplicaLink(lastReplicaSteps...))
	p.next()
	p.previous()
	p.click(`[data-action="reset-answer"]`, "")
	p.wantCoach("reachable", "5 steps away")
	p.travel(-1)
	p.wantCoach("reached")
}
