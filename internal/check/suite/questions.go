package suite

import (
	"slices"

	"mc/internal/check/registry"
	"mc/internal/check/specfile"
	"mc/model"
	"mc/model/predicate"
)

// questions is the model that answers what the spec asks for, or, where something is
// wrong with that, the model as it is.
func (r *resolver) questions(entry *registry.Entry) *registry.Entry {
	if len(r.spec.Questions) == 0 {
		return entry
	}
	before := len(r.problems)
	own, err := entry.Vocabulary(r.spec.Constants())
	if err != nil {
		own, err = entry.Vocabulary(nil) // what is wrong with the constants is said elsewhere
	}
	for i, q := range r.spec.Questions {
		path := specfile.QuestionPath(q.Name)
		for _, other := range r.spec.Questions[:i] {
			if other.Name == q.Name {
				r.complain(path, "two predicates are named %q; rename one of them", q.Name)
			}
		}
		if err == nil {
			_, taken := own.Property(q.Name)
			if taken || q.Name == model.DeadlockName {
				r.complain(path, "%s already has a property named %q; rename the predicate", entry.Name(), q.Name)
			}
		}
		if wrong, err := entry.CheckQuestion(r.spec.Constants(), q); err == nil && wrong != nil {
			if wrong.Unknown && r.suite.Listing != nil {
				wrong.Message += "; " + r.suite.Listing("terms", entry.Name()) + " lists the valid names"
			}
			r.problems = append(r.problems, r.spec.Misasked(q, wrong))
		}
	}
	if len(r.problems) > before {
		asked := r.spec.Questions // which nothing more is to be said of
		r.spec.Check = slices.DeleteFunc(r.spec.Check, func(name string) bool {
			return slices.ContainsFunc(asked, func(q predicate.Question) bool { return q.Name == name })
		})
		return entry
	}
	return entry.Asking(r.spec.Questions)
}
