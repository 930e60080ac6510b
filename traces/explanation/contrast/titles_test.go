package contrast

import (
	"slices"
	"testing"

	"mc/model"
)

func TestLeaderLearnsOnlyTheControllersISR(t *testing.T) {
	view := func(controllers, leaders string) model.View {
		return model.View{Lanes: []model.Lane{
			{Name: "controller", Fields: []model.Field{{Name: "ISR", Value: controllers}}},
			{Name: "b1", Log: &model.Log{}, Fields: []model.Field{{Name: "ISR", Value: leaders}}},
		}}
	}
	for isr, want := range map[string]string{"{b1}": "b1 learns that the ISR is {b1}", "{b1, b2}": "b1's own ISR becomes {b1}"} {
		if got := beliefs(view(isr, "{b1, b2}"), view(isr, "{b1}")); !slices.Equal(got, []string{want}) {
			t.Errorf("with the controller's ISR %s, got %q, want %q", isr, got, want)
		}
	}
}

func TestCorruptionIsNoAppend(t *testing.T) {
	before := model.Lane{Log: &model.Log{Cells: []model.Cell{{Text: "r1"}}}}
	for isDown, want := range map[bool]string{false: "r2", true: ""} {
		after := model.Lane{Off: isDown, Log: &model.Log{Cells: []model.Cell{{Text: "r2"}}}}
		if got := appended(before, after); got != want {
			t.Errorf("down=%v: got %q, want %q", isDown, got, want)
		}
	}
}

func TestRecordsWithOneNameShowTheirEpoch(t *testing.T) {
	lane := func(epoch int) model.Lane {
		return model.Lane{Log: &model.Log{Cells: []model.Cell{{Text: "r1", Epoch: epoch}}}}
	}
	for epoch, want := range []string{"", " (epoch 1)"} {
		if got := epochIfAmbiguous(lane(epoch), model.View{Lanes: []model.Lane{lane(0), lane(epoch)}}); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestBadgeThatIsNoRoleIsQuoted(t *testing.T) {
	for badge, want := range map[string]string{
		"follower of b1": "b2's role is now follower of b1",
		"sees no leader": `b2's status is now "sees no leader"`,
	} {
		if got := roleChange(model.Lane{Name: "b2", Badge: badge}); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
