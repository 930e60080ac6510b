package transition

// This file describes the searches that a VIEW needs if a property or a step depends on a variable that it omits.

// Views lists the views of a specification that follow the configured one.
type Views struct {
	Name    string // of the VIEW in the configuration
	Further []View // in the order of their searches

	// Use makes a worker identify its states by the configured view and some further variables. See [System.WithView].
	Use func(worker *System, variables []string)

	// IsExtended reports whether the Key of the System itself has the variables of the first further view.
	// Commands that make only one search therefore distinguish the states that an added property does.
	IsExtended bool

	isChosen bool // WithView has set the Key, so the worker belongs to a search under that view
}

// View is the configured VIEW with further variables.
type View struct {
	Variables  []string
	Properties []string // those that need the variables

	// IsAdded reports whether a flag or a spec has added the properties. Otherwise the configuration lists them.
	IsAdded bool

	// IsProbe marks a view that has every variable. Its search is short, and only its traces and errors count.
	IsProbe bool

	// IsForSteps marks the view of the properties that read only the configured one, whoever has added them.
	// Its variables can influence a step, and so decide which values of the configured view are reachable.
	IsForSteps bool
}

// WithView returns a worker of a system that has [Views]. Its key has the configured view and the given variables.
func (sys *System) WithView(variables ...string) *System {
	return sys.ForWorker().Edit(func(worker *System) {
		worker.Source.Views.Use(worker, variables)
		worker.Source.Views.isChosen = true
	})
}

// HasExtendedView reports whether mc has added variables to the Key of a specification.
func (sys *System) HasExtendedView() bool {
	return sys.HasFurtherViews() && sys.Source.Views.IsExtended
}

// HasFurtherViews reports whether a property of a specification may depend on a variable that its VIEW omits.
func (sys *System) HasFurtherViews() bool {
	hasView := sys != nil && sys.Key != nil && sys.Source != nil
	return hasView && sys.Source.Views != nil
}
