package tell

import (
	"strings"
	"testing"
)

func TestExplainEvaluatesThePartsInTheLastTwoStates(t *testing.T) {
	_, f := lossFile(t)
	x := explain(f)
	if len(x.Parts) != 2 || x.Parts[0].Before || !x.Parts[0].After || !x.Parts[1].Before || x.Parts[1].After {
		t.Errorf("got %+v, want a leader only after the last step, and its log short of a record", x.Parts)
	}
	words := []string{}
	for _, m := range x.Timeline {
		words = append(words, m.Words())
	}
	if got, want := strings.Join(words, "; "), "record m0 (epoch 0) is committed when b1's high watermark advances; record m0 (epoch 0) is removed from b2; record m0 is lost: the leader b2 has no copy"; got != want {
		t.Errorf("timeline: %s; want %s", got, want)
	}
}
