package web

import (
	"testing"

	"mc/model"
)

func TestConditionText(t *testing.T) {
	constants := []model.Constant{{Name: "crashes"}, {Name: "sync", Switch: true}, {Name: "mode", Choices: []string{"none", "a", "b"}}}
	for condition, want := range map[string]string{
		"crashes or sync": "you set `crashes` above 0, or if you turn on `sync`",
		"crashes>2":       "you set `crashes` above 2",
		"mode=a|b":        "you set `mode` to \"a\" or \"b\"",
		"mode":            "you change `mode` from \"none\"",
	} {
		if got := conditionText(constants, condition); got != want {
			t.Errorf("%s: got %q, want %q", condition, got, want)
		}
	}
}
