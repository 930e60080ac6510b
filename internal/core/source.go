package core

import "mc/model"

// Source describes a model that was loaded from source files. The bytes of its
// states are valid only in one process, so traces store the values of variables.
type Source struct {
	Module  string            // the path of the root module, as the user gave it
	Config  string            // the path of the configuration file
	Library []string          // the module search path
	Files   []SourceFile      // every file that was read
	Set     map[string]string // the constants that override the configuration

	// Variables returns the variables of s in declaration order, in TLA+ syntax.
	Variables func(s Ptr) []model.Field

	// Alias, if set, returns what a trace shows for s when next follows it.
	Alias func(s, next Ptr) model.View

	// Explain returns the reason why s violates the named invariant and the
	// location of the conjunct that is false. The reason is empty if it is not known.
	Explain func(property string, s Ptr) (reason, location string)

	// Label returns the name and the arguments of an action of a labelled System.
	Label func(a model.Action) Label

	// UseLabels changes a copy of the System that owns this Source to its labelled form.
	UseLabels func(sys *System)
}

// SourceFile is a file with the SHA-256 digest of its content.
type SourceFile struct{ Path, Digest string }

// Label identifies one instance of an action.
type Label struct {
	Text     string        // "Fetch(b1, 2)"
	Args     []model.Field // the parameters and their values
	Location string        // "Replication.tla:42"
}

// Labelled returns a System in which the Args of an action identify the values of
// its parameters, so that Text can print them. A search does not need those values,
// and a model with a Source is much faster without them. Other models are always labelled.
func (sys *System) Labelled() *System {
	if sys.Source == nil {
		return sys
	}
	return sys.Edit(func(s *System) { s.Source.UseLabels(s) })
}
