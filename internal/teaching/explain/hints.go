package explain

// Hints are the parts of an article that depend on the caller's command line.
// Empty hints are omitted.
type Hints struct {
	Footer    string            // last line of a summary
	Matrix    string            // command that prints precomputed results; the version is appended
	FindSpecs string            // command that lists the specs that mention a term
	Concepts  map[string]string // closing sentence for a model checking term, by name
	Captions  map[int]string    // line above a later command of Library.Commands, by index
}

func (a *Article) hints() Hints {
	if a.library == nil {
		return Hints{}
	}
	return a.library.Hints
}
