package matrix

import (
	"testing"

	"mc/model"
)

// Removing a protection enables a bug, unless the removal is the fix that the row tests.
func TestEnablesBug(t *testing.T) {
	for own, want := range map[string]bool{"": true, "on": true, "off": false} {
		trial := &trials{row: &Row{Entry: holed()}, own: map[string]string{"a": own},
			constants: []model.Constant{{Name: "a", Prevents: model.Prevention{By: "on"}}}}
		if got := trial.enablesBug(Turned{Key: "a", Was: "on", Value: "off", Own: own != ""}); got != want {
			t.Errorf("with the row's fix a=%s: got %t, want %t", own, got, want)
		}
	}
}
