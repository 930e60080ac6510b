package readonly

// This file exempts the built-in models, which their own tests examine.

import (
	"reflect"
	"runtime"
	"slices"
	"strings"

	"mc/internal/base/program"
	"mc/model/transition"
)

// WatchUnlessBuiltIn is [Watch], except that it returns a model unchanged if no user has added Go code to it.
func WatchUnlessBuiltIn(sys *transition.System) *transition.System {
	if sys == nil || sys.Source != nil || !hasUserSteps(sys) && !slices.ContainsFunc(sys.Properties, isUserProperty) {
		return sys
	}
	return Watch(sys)
}

// HasUserProperty reports whether a user's Go code defines one of the named properties. It reports false for a nil model.
func HasUserProperty(sys *transition.System, properties []string) bool {
	if sys == nil {
		return false
	}
	selected, _ := sys.Select(properties) // The search reports the error.
	return slices.ContainsFunc(selected, func(p *transition.Property) bool { return isUserProperty(*p) })
}

func hasUserSteps(sys *transition.System) bool {
	return isForeign(sys.Within) || slices.ContainsFunc(sys.Rules, func(r transition.Rule) bool { return isForeign(r.Expand) })
}

func isUserProperty(p transition.Property) bool {
	isTestInvariant := p.Family == transition.UserFamily && p.Asked == "" // A function of mc calls the user's function.
	functions := []any{p.State, p.Step, p.Goal, p.From, p.To, p.Taken, p.Premise, p.Waived}
	return isTestInvariant || slices.ContainsFunc(functions, isForeign) || slices.ContainsFunc(p.Each, isUserProperty)
}

// isForeign reports whether a function is defined outside mc's module. The function may be nil.
func isForeign(function any) bool {
	f := reflect.ValueOf(function)
	return !f.IsNil() && !strings.HasPrefix(runtime.FuncForPC(f.Pointer()).Name(), program.ImportPath(""))
}
