package predicate

import (
	"testing"

	"mc/model"
	"mc/model/transition"
)

// A model's term may be undefined in the states that a guard excludes.
func TestWantsRespectGuards(t *testing.T) {
	words := &Vocabulary{Terms: []Term{
		{Name: "count", Params: []Type{{Shape: Number}}, Type: Type{Shape: Number}, Num: func(State, Args) int { return 0 }},
		{Name: "mean", Params: []Type{{Shape: Number}}, Type: Type{Shape: Number}, Num: func(State, Args) int { panic("division by zero") }},
	}}
	sys := transition.Of(&model.Model[uint8]{Name: "queues"})
	stall := &transition.Lasso{Path: transition.Path{Start: transition.StateOf(new(uint8))}}
	for _, text := range []string{
		"any i in 0..0: count(i) > 0 and mean(i) > 1",
		"not (all i in 0..0: count(i) <= 0 or mean(i) > 1)",
		"not (all i in 0..0: count(i) > 0 implies mean(i) > 1)",
	} {
		asked, err := AnswerSystem(sys, words, []Question{{Name: "fills", Text: text, EventuallyAlways: true}})
		if err != nil {
			t.Fatal(err)
		}
		wants := transition.NeededChangesOf(&asked.Properties[0], stall)
		if len(wants) != 1 || wants[0].Term != "count" || !wants[0].Rises {
			t.Errorf("%s waits for %v, not only for a higher count", text, wants)
		}
	}
}
