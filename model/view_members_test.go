package model_test

import (
	"slices"
	"testing"

	"mc/model"
)

func TestFieldMembers(t *testing.T) {
	for field, want := range map[model.Field][]string{
		{Value: "{r1, r2}", Kind: model.Acknowledged}: {"r1", "r2"},
		{Value: "[r1 r2]", Kind: model.Acknowledged}:  {"r1", "r2"},
		{Value: "none", Kind: model.Acknowledged}:     nil,
		{Value: "{b1, b2}"}:                           {"b1", "b2"},
		{Value: "{}"}:                                 nil,
		{Value: "b1"}:                                 nil,
		{Value: "{b1}", Kind: model.TLAValue}:         nil,
	} {
		if got := field.Members(); !slices.Equal(got, want) {
			t.Errorf("%+v has the members %q, want %q", field, got, want)
		}
	}
}
