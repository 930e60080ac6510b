package transition

// This file describes the searches that a VIEW needs if a property or a step depends on a variable that it omits.

// Views lists the additional searches that a TLA+ specification needs because of its VIEW. A VIEW
// makes a search ignore some variables when it compares states, which can hide a violation if a
// property or an action depends on such a variable. mc therefore repeats the search under larger
// views.
type Views struct {
	// Name is the name of the VIEW in the configuration.
	Name string
	// Further has the larger views, in the order of their searches.
	Further []View

	// Use makes a worker compare states by the configured view and the given variables. Call
	// [System.WithView] instead of this function.
	Use func(worker *System, variables []string)

	// IsExtended is true if the System's own Key already includes the variables of the first larger
	// view. A command that runs only one search then distinguishes all the states that an added
	// property can distinguish.
	IsExtended bool

	isChosen bool // WithView has set the Key, so the worker belongs to a search under that view
}

// View is a larger view for an additional search. It consists of the configured VIEW and some of
// the variables that the VIEW omits. See [Views].
type View struct {
	// Variables lists the variables that this view adds.
	Variables []string
	// Properties names the properties that need those variables.
	Properties []string

	// IsAdded is true if those properties come from the command line or a spec, and false if the
	// configuration lists them.
	IsAdded bool

	// IsProbe is true for a view that has every variable. Its search is short, and mc uses only the
	// traces and errors that it finds.
	IsProbe bool

	// IsForSteps is true for the view of the properties that read only the configured VIEW,
	// regardless of who added them. The variables of this view can influence a step, and so decide
	// which values of the configured VIEW are reachable.
	IsForSteps bool
}

// WithView returns a worker that compares states by the configured VIEW and the given variables.
// The Source of sys must have [Views].
func (sys *System) WithView(variables ...string) *System {
	return sys.ForWorker().Edit(func(worker *System) {
		worker.Source.Views.Use(worker, variables)
		worker.Source.Views.isChosen = true
	})
}

// HasExtendedView reports whether mc has added variables to the configured VIEW in the Key of sys.
// See [Views].
func (sys *System) HasExtendedView() bool {
	return sys.HasFurtherViews() && sys.Source.Views.IsExtended
}

// HasFurtherViews reports whether a check of sys needs additional searches, because a property or a
// step may depend on a variable that the VIEW omits. See [Views].
func (sys *System) HasFurtherViews() bool {
	hasView := sys != nil && sys.Key != nil && sys.Source != nil
	return hasView && sys.Source.Views != nil
}
