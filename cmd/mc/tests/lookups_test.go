package main

import (
	"errors"
	"strings"
	"testing"

	"mc/internal/cli"
	"mc/internal/report/judge"
	"mc/internal/teaching/explain"
	"mc/internal/teaching/listing"
	"mc/internal/test/testtier"
)

func TestLookUpsLoadOnlyTheModuleThatTheyNeed(t *testing.T) {
	testtier.Long(t)
	refused := errors.New("a module was loaded")
	s := *shipped
	s.Loaded = func([]string) error { return refused }
	for _, list := range listing.Lists(s.Models) {
		if _, err := list.Of(&s, s.Models, &listing.Filter{}); errors.Is(err, refused) {
			t.Errorf("the list of %s loads a module", list.Name)
		}
	}
	l, err := explain.Open(&s)
	if err != nil {
		t.Fatal(err)
	}
	for topic, want := range map[string]error{"KIP-966": nil, "NotEnoughReplicas": nil, "tla-kip-101-data-loss": refused} {
		article, _ := l.Find(topic)
		if err := article.Summary(new(strings.Builder), false, 100); !errors.Is(err, want) {
			t.Errorf("%s: got the error %v, want %v", topic, err, want)
		}
	}
	article, _ := library(t).Find("tla-kip-101-data-loss")
	if told := article.Scenarios[0]; len(told.Claims) == 0 || told.Twin == nil {
		t.Errorf("the article lacks the properties or the fix of its module: %+v", told)
	}
}

// A program that package run builds can have mc's specs, but another model of the same name.
func TestOtherProgramsSearchTheMatrix(t *testing.T) {
	testtier.Long(t)
	other := *shipped
	other.IsRecorded = false
	for flag, isPrecomputed := range map[string]bool{"": false, "--recorded": true} {
		var out strings.Builder
		code := cli.Main(other, strings.Fields("matrix -q kafka-14704-broken --columns 2.1 "+flag), &out, &out)
		if code != judge.OK || strings.Contains(out.String(), "precomputed") != isPrecomputed {
			t.Errorf("with %q: exit code %d\n%s", flag, code, &out)
		}
	}
}
