package validate

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"mc/internal/base/english"
)

// Scale says which numbers of a recording 0, 1, 2, ... of the model stand for, where the
// recording has more than the model.
type Scale struct {
	Of      string `json:"of"` // what they number
	Numbers []int  `json:"numbers"`
	Between int    `json:"lines_between"` // lines that tell of others, each taken for the one before it
	Names   []Name `json:"records"`
}

// Name is what a record of the course is called, and what it stands for in the recording.
type Name struct {
	Name string `json:"name"`
	Is   string `json:"is"`
}

// scale says what the numbers of the course are.
func (t *validated) scale() {
	s := t.Scale
	if s == nil {
		return
	}
	var list []string
	for i, n := range s.Numbers {
		list = append(list, fmt.Sprintf("%d=%d", i, n))
	}
	t.line("Model %s and real %[1]s: %s. Each model record represents the range up to the next number.", s.Of, strings.Join(list, " "))
	if s.Between > 0 {
		t.line("mc rounded down the %s in %s, and did not check the events within a range.", s.Of, english.Count(s.Between, "line"))
	}
}

// coarse says what a refusal does not exclude.
func (t *validated) coarse() {
	if t.Scale != nil {
		t.Printf("  mc grouped the records. A trace that splits a group might explain the line.\n")
	}
}

var word = regexp.MustCompile(`\w+`)

// named says what the records stand for that the claims speak of.
func (t *validated) named(violated []BrokenClaim) {
	if t.Scale == nil {
		return
	}
	spoken := map[string]bool{}
	for _, b := range violated {
		for _, w := range word.FindAllString(b.Witness, -1) {
			spoken[w] = true
		}
	}
	names := slices.DeleteFunc(slices.Clone(t.Scale.Names), func(n Name) bool { return !spoken[n.Name] })
	for _, n := range names {
		t.line("  Model record %s represents %s.", n.Name, n.Is)
	}
}

// cut says what ended a search.
func (t *validated) cut() {
	limit := "state"
	if t.Full {
		limit = "memory"
	}
	t.Printf("\nThe search reached its %s limit after %s. The longest trace ends before this line.\n", limit, english.Quantity(t.Places, "state"))
	t.coarse()
}
