package render

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"mc/internal/test/testtier"
	"mc/model"
	"mc/model/view/stateview"
	"mc/traces"
)

func writtenDeck(t *testing.T, f *traces.File, o Options) (slides []string) {
	t.Helper()
	for _, slide := range Deck(f, o) {
		var svg strings.Builder
		if err := slide(&svg); err != nil {
			t.Fatal(err)
		}
		slides = append(slides, svg.String())
	}
	return slides
}

// placement matches the position and the scale of a picture, and the position and the size of a row.
var placement = regexp.MustCompile(`translate\([^)]*\) scale\([^)]*\)|data-lane="[^>]*>|x="0" y="0" width="\d+" height="\d+" rx="11"`)

func TestNoRowMovesBetweenSlides(t *testing.T) {
	testtier.Long(t)
	for name, example := range map[string]func(testing.TB) (*traces.File, *traces.Comparison){"five brokers": fiveBrokers, "a long log": manyRecords} {
		f, c := example(t)
		for _, o := range []Options{{}, {Comparison: c}} {
			var placements [][]string
			for _, slide := range writtenDeck(t, f, o) {
				if found := placement.FindAllString(slide, -1); found != nil {
					placements = append(placements, found)
				}
			}
			if len(placements) < 2 || len(slices.CompactFunc(slices.Clone(placements), slices.Equal)) != 1 {
				t.Errorf("%s: the slides have the rows %q", name, placements)
			}
		}
	}
}

func TestSlidesKeepTextAsText(t *testing.T) {
	testtier.Long(t)
	for _, payload := range hostile {
		for i, slide := range writtenDeck(t, laced(t, payload), Options{Background: Background{Subject: payload, Guarantee: payload}}) {
			if err := contained("svg", slide); err != nil || strings.Contains(slide, "<script") {
				t.Errorf("slide %d with %q has markup, or the error %v", i+1, payload, err)
			}
		}
	}
}

func TestSlidesHaveTheColorsOfThePage(t *testing.T) {
	style, err := stateview.Files.ReadFile("picture.css")
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range clusterPalette {
		if !strings.Contains(string(style), "light-dark("+c.light+", "+c.dark+")") {
			t.Errorf("the page's picture lacks the color %v", c)
		}
	}
}

func TestWrappedTextFitsAndKeepsItsLetters(t *testing.T) {
	const width = 90
	for _, text := range []string{"b3 truncates to its stale high watermark", "OffsetsForLeaderEpoch", strings.Repeat("記録", 9)} {
		lines := labelFont.wrap(text, width)
		isTooWide := func(line string) bool { return labelFont.width(line) > width }
		letters := strings.ReplaceAll(strings.Join(lines, ""), " ", "")
		if slices.ContainsFunc(lines, isTooWide) || letters != strings.ReplaceAll(text, " ", "") {
			t.Errorf("%q becomes %q", text, lines)
		}
	}
	if got, want := labelFont.wrap("AlterPartition", width), []string{"Alter", "Partition"}; !slices.Equal(got, want) {
		t.Errorf("got the lines %q, want %q", got, want)
	}
}

func TestMessageLabelsAreInOrderBesideTheirArrows(t *testing.T) {
	picture := &stateview.Picture{
		Nodes:    []stateview.Node{{Name: "a"}, {Name: "b"}, {Name: "c"}},
		Messages: []model.Arrow{{From: "c", To: "b", Text: "first"}, {From: "b", To: "a", Text: "second of three messages"}, {From: "a", To: "b", Text: "third"}},
	}
	p := &pen{}
	layOutPictures([]*stateview.Picture{picture}, 600, 400).drawMessages(p, picture.Messages)
	numbers := func(pattern string) (out []int) {
		for _, match := range regexp.MustCompile(pattern).FindAllStringSubmatch(p.String(), -1) {
			n, _ := strconv.Atoi(match[1]) // The pattern matches only digits.
			out = append(out, n)
		}
		return out
	}
	tops := slices.Concat(numbers(`y="(\d+)">first`), numbers(`y="(\d+)">second`), numbers(`y="(\d+)">third`))
	if len(tops) != 3 || !slices.IsSorted(tops) {
		t.Errorf("the labels are at the heights %v", tops)
	}
	if arrows, labels := numbers(`H(\d+)V`), numbers(`<rect[^>]* x="(\d+)"`); slices.Max(arrows) >= slices.Min(labels) {
		t.Errorf("the labels at %v cover the arrows at %v", labels, arrows)
	}
}

func TestTitlesAreShort(t *testing.T) {
	const brief = "b2 appends record m3; b2 commits record m3"
	if got := shortTitle(brief + "; the producer gets the acknowledgment for m3"); got != brief {
		t.Errorf("got the title %q, want %q", got, brief)
	}
	if got, want := ownClauses("b2 leaves the ISR; b3 is elected", "b3 is elected", nil), "b2 leaves the ISR"; got != want {
		t.Errorf("got the outcome %q, want %q", got, want)
	}
}

func TestBadgesAreNotCutOff(t *testing.T) {
	p, text := &pen{}, "Cause, nothing changes after this step, not in the original"
	if (pill{badPill, text}).draw(p, pillFont, slideWidth, 0); !strings.Contains(p.String(), ">"+text+"<") {
		t.Errorf("the badge lacks a part of its text: %s", p.String())
	}
}

func TestLastStepOfACounterexampleIsMarkedAsViolated(t *testing.T) {
	f, _ := commits(t)
	slides := writtenDeck(t, f, Options{})
	isMarked := func(slide string) bool { return strings.Contains(slide, ">✕ violated<") }
	if got, want := slices.IndexFunc(slides, isMarked), len(slides)-2; got != want {
		t.Errorf("the first marked slide has the index %d, want %d", got, want)
	}
}
