package suite

// This file joins a cached outcome to the model that produced it.

import (
	"mc/internal/report"
	"mc/model/profile"
	"mc/model/profile/wording"
	"mc/traces"
)

// AttachProfile gives out and its traces the profile of their model, which the cache does not hold.
func AttachProfile(out *report.Outcome, p *profile.Profile) {
	out.Profile = p
	for _, f := range TracesOf(out) {
		for ; f != nil; f = f.Violation {
			wording.Attach(f, f.Model, p.Words)
		}
	}
}

// TracesOf returns the traces of an outcome, in a fixed order.
func TracesOf(out *report.Outcome) (all []*traces.File) {
	for i := range out.Properties {
		if t := out.Properties[i].Trace; t != nil {
			all = append(all, t)
		}
	}
	if out.Script != nil && out.Script.Trace != nil {
		all = append(all, out.Script.Trace)
	}
	if out.DesignRun != nil {
		all = append(all, out.DesignRun)
	}
	for _, o := range out.Observed {
		if o.Trace != nil {
			all = append(all, o.Trace)
		}
	}
	return all
}
