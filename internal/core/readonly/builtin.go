package readonly

// This file exempts the built-in models, which their own tests examine.

import (
	"context"
	"reflect"
	"runtime"
	"slices"
	"strings"

	"mc/internal/core"
)

// CheckUnlessBuiltIn is [Check], except that it skips a model to which no user has added Go code.
func CheckUnlessBuiltIn(ctx context.Context, sys *core.System, search Search) error {
	if sys == nil || sys.Source != nil || !hasUserCode(sys) {
		return nil
	}
	return Check(ctx, sys, search)
}

func hasUserCode(sys *core.System) bool {
	isUserRule := func(r core.Rule) bool { return isForeign(r.Expand) }
	return isForeign(sys.Within) || slices.ContainsFunc(sys.Rules, isUserRule) || slices.ContainsFunc(sys.Properties, isUserProperty)
}

func isUserProperty(p core.Property) bool {
	isTestInvariant := p.Family == core.UserFamily && p.Asked == "" // A function of mc calls the user's function.
	functions := []any{p.State, p.Step, p.Goal, p.From, p.To, p.Taken, p.Premise, p.Waived}
	return isTestInvariant || slices.ContainsFunc(functions, isForeign) || slices.ContainsFunc(p.Each, isUserProperty)
}

// isForeign reports whether a function is defined outside mc's module. The function may be nil.
func isForeign(function any) bool {
	f := reflect.ValueOf(function)
	return !f.IsNil() && !strings.HasPrefix(runtime.FuncForPC(f.Pointer()).Name(), "mc/")
}
