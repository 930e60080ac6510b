package explorer

import (
	"fmt"
	"strconv"
	"strings"

	"mc/model"
)

// Problem is the error for an invalid option or an unsupported combination of two options.
// [Options.Validate] returns it. The fields let a program write its own message, for example with
// the names of its command-line flags.
type Problem struct {
	// Option names the field of Options that is at fault, such as "Workers".
	Option string
	// Value is the value of that field, as text.
	Value string

	// Why describes the problem as the end of a sentence, such as "must not be negative". The
	// subject of that sentence is the option With if it is set, and otherwise Option. Why is empty
	// if Value is an unknown name.
	Why string
	// Works lists valid values for Option, if that option selects from a list.
	Works []string

	// With names the field of Options that conflicts with Option. It is empty if there is no
	// conflict.
	With string
	// WithValue is the value of the field With.
	WithValue string
	// WithWorks lists the values of the field With that would resolve the conflict.
	WithWorks []string

	// Needs names a field that must also be set before Option can be used, if there is one.
	Needs string
}

// Error describes the problem, and suggests a fix if it knows one.
func (p *Problem) Error() string {
	option, with := inWords(p.Option), inWords(p.With)
	switch {
	case p.With != "":
		return fmt.Sprintf("%s %s %s; omit %s, or use %s %s", with, p.WithValue, p.Why, option, with,
			strings.Join(p.WithWorks, " or "))
	case p.Needs != "":
		return fmt.Sprintf("%s %s; also set %s", option, p.Why, inWords(p.Needs))
	case p.Works != nil:
		return fmt.Sprintf("unknown %s %q%s; choose from %s", option, p.Value, model.DidYouMean(p.Value, p.Works),
			listed(p.Works))
	}
	return fmt.Sprintf("%s %s, got %s", option, p.Why, p.Value)
}

// inWords is the field of Options as a sentence has it: "max depth".
func inWords(field string) string {
	if field == "Dir" {
		return "the directory"
	}
	return strings.ToLower(strings.ReplaceAll(field, "Max", "Max "))
}

// Validate returns the invalid values and the unsupported combinations among the options, or nil if
// there are none. It does not consider the model. [Check] applies the same tests, so you need
// Validate only to report mistakes early or in your own words. [Stores] and [Searches] say what
// each store and search order supports.
func (o Options) Validate() (problems []*Problem) {
	add := func(wrong bool, p Problem) {
		if wrong {
			problems = append(problems, &p)
		}
	}
	add(o.Workers < 0 || o.Workers > 1024, Problem{Option: "Workers", Value: strconv.Itoa(o.Workers),
		Why: "must be 1..1024"})
	add(o.MaxDepth < 0, Problem{Option: "MaxDepth", Value: strconv.Itoa(o.MaxDepth), Why: "must not be negative"})
	add(o.Timeout < 0, Problem{Option: "Timeout", Value: o.Timeout.String(), Why: "must not be negative"})
	add(o.Checkpoint < 0, Problem{Option: "Checkpoint", Value: o.Checkpoint.String(), Why: "must not be negative"})
	add(o.Resume && o.Dir == "", Problem{Option: "Resume", Value: "true",
		Why: "needs the directory that the run was saved in", Needs: "Dir"})
	add(o.Checkpoint > 0 && o.Dir == "", Problem{Option: "Checkpoint", Value: o.Checkpoint.String(),
		Why: "saves the run in a directory", Needs: "Dir"})
	kept, order := storeNamed(o.Store), searchNamed(o.Search)
	add(kept == nil, Problem{Option: "Store", Value: o.Store, Works: storesThat(func(*Store) bool { return true })})
	add(order == nil, Problem{Option: "Search", Value: o.Search, Works: searchesThat(func(*Search) bool { return true })})
	if order != nil {
		problems = append(problems, o.beyondSearch(order, kept)...)
	}
	if kept != nil {
		problems = append(problems, o.beyondStore(kept)...)
	}
	return problems
}

// beyondSearch is what the options ask for and the order cannot do.
func (o Options) beyondSearch(order *Search, kept *Store) (problems []*Problem) {
	add := func(wrong bool, option, value, why string, can func(*Search) bool) {
		if wrong {
			problems = append(problems, &Problem{Option: option, Value: value, Why: why,
				With: "Search", WithValue: order.Name, WithWorks: searchesThat(can)})
		}
	}
	add(o.Workers > 1 && !order.Workers, "Workers", strconv.Itoa(o.Workers), "supports only one worker",
		func(s *Search) bool { return s.Workers })
	if kept != nil && !order.Stores && !kept.Numbers {
		works := storesThat(func(s *Store) bool { return s.Numbers })
		add(true, "Store", o.Store, "requires "+listed(works)+" as the store", func(s *Search) bool { return s.Stores })
		problems[len(problems)-1].Works = works
	}
	inMemory := !order.Spills && !order.Resumes
	add(o.Dir != "" && inMemory, "Dir", o.Dir, "keeps its states in memory and cannot be saved",
		func(s *Search) bool { return s.Spills || s.Resumes })
	add(o.Resume && !inMemory && !order.Resumes, "Resume", "true", "cannot be resumed",
		func(s *Search) bool { return s.Resumes })
	return problems
}

// beyondStore is what the options ask for and the store cannot do.
func (o Options) beyondStore(kept *Store) (problems []*Problem) {
	add := func(wrong bool, option, value, why string, can func(*Store) bool) {
		if wrong {
			problems = append(problems, &Problem{Option: option, Value: value, Why: why,
				With: "Store", WithValue: kept.Name, WithWorks: storesThat(can)})
		}
	}
	add(o.Dir != "" && !kept.Files, "Dir", o.Dir, "cannot be saved or spilled to disk",
		func(s *Store) bool { return s.Files })
	resumes := func(s *Store) bool { return s.Resumes }
	if o.Dir == "" || !kept.Files || kept.Resumes {
		return problems
	}
	add(o.Resume, "Resume", "true", "cannot be saved and resumed", resumes)
	add(o.Checkpoint > 0, "Checkpoint", o.Checkpoint.String(), "cannot be saved and resumed", resumes)
	return problems
}
