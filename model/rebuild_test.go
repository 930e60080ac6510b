package model_test

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"mc/model"
	"mc/model/modeltest"
)

func TestWithoutKeepsEditsToProperties(t *testing.T) {
	type list = []model.Property[counter]
	claims := func(can func(string) bool) list {
		report := func(*counter) error { return fmt.Errorf("%t", can("Add")) }
		last := "idle"
		if can("Add") {
			last = "busy"
		}
		return list{{Name: "a", State: report}, {Name: "b", State: report}, {Name: last, State: report}}
	}
	own := model.Property[counter]{Name: "c", State: func(*counter) error { return errors.New("own") }}
	for want, edit := range map[string]func(list) list{
		"a=false b=false idle=false":       func(l list) list { return l },
		"a=false c=own b=false idle=false": func(l list) list { return slices.Insert(l, 1, own) },
		"b=false idle=false":               func(l list) list { return l[1:] },
		"a=own b=false idle=false":         func(l list) list { l[0].State = own.State; return l },
		"a=false idle=false":               func(l list) list { l[1].OnRequest = true; return l },
	} {
		m := count()
		m.Claims, m.Properties = claims, edit(claims(func(string) bool { return true }))
		var got []string
		for _, p := range withoutEach(t, m, nil, []string{"Add"}, nil).Properties {
			if !p.OnRequest {
				got = append(got, fmt.Sprintf("%s=%v", p.Name, p.State(nil)))
			}
		}
		if strings.Join(got, " ") != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}

func TestWithoutTwiceDisablesBothInstances(t *testing.T) {
	m := withoutEach(t, count(), []string{"Add 1 h1"}, []string{"Add 2 h1"})
	if got := modeltest.Explore(m, false).Distinct; got != 1 {
		t.Errorf("got %d states, want 1", got)
	}
}

func withoutEach(t *testing.T, m *model.Model[counter], calls ...[]string) *model.Model[counter] {
	t.Helper()
	for _, names := range calls {
		var err error
		if m, err = m.Without(names...); err != nil {
			t.Fatal(err)
		}
	}
	return m
}
