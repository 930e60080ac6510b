package explore

import (
	"testing"

	"mc/model"
)

func TestConditionText(t *testing.T) {
	constants := []model.Constant{{Name: "kills", Alias: "crashes"}, {Name: "sync", Switch: true}, {Name: "mode", Choices: []string{"none", "a", "b"}}}
	for condition, want := range map[string]string{
		"kills or sync": "`crashes` is above 0, or if `sync` is turned on",
		"kills>2":       "`crashes` is above 2",
		"mode=a|b":      "`mode` is \"a\" or \"b\"",
		"mode":          "`mode` is not \"none\"",
	} {
		if got := conditionText(constants, condition); got != want {
			t.Errorf("%s: got %q, want %q", condition, got, want)
		}
	}
}
