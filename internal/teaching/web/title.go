package web

// This file names the model of a place, and the traces of a model that has no spec.

import (
	"cmp"

	"mc/internal/base/english"
	"mc/internal/check/diagnose"
	"mc/traces"
	"mc/traces/explanation"
)

// subject names the mode or the release that the constants of a place select, or else its model.
func (p *place) subject() string {
	if m := p.modes.ModeOf(p.entry, p.spec.Constants()); m != nil {
		return english.Capital(m.Name) + " mode"
	}
	if p.place.Mode != "" {
		return english.Capital(p.place.Mode) + " mode with a changed protocol"
	}
	name := p.entry.Name()
	if p.entry.Variants().Key() == "" {
		return name
	}
	version := diagnose.VersionName(p.entry, &traces.File{Model: name, Constants: p.recorded})
	if p.modes != nil {
		name = p.modes.Product
	}
	if _, family, isMember := p.entry.Variants().Find(version); isMember && !family.Versions {
		return name + " with protocol version " + version
	}
	return name + " " + version
}

// hasOwnTitle reports whether a file has named the model of a place.
func (p *place) hasOwnTitle() bool { return p.spec.Text != "" || p.isModule() }

// title returns the heading of a place.
func (p *place) title() string {
	if p.hasOwnTitle() {
		return cmp.Or(p.spec.Title, p.spec.Doc, p.subject())
	}
	if m := p.modes.ModeOf(p.entry, p.spec.Constants()); m != nil {
		return p.subject() + ": " + m.Summary
	}
	return p.subject()
}

// titleOf returns the heading of a trace. Without a spec, it names the model and what goes wrong.
func (p *place) titleOf(f *traces.File) string {
	switch {
	case p.hasOwnTitle():
		return cmp.Or(p.spec.Title, p.spec.Doc, p.spec.Name)
	case f.Property.Name == "":
		return p.subject()
	}
	result := explanation.PropertyLabel(f) + " is " + p.outcome(f.Property.Name)
	return p.subject() + ": " + cmp.Or(p.guaranteeOf(f.Property.Name).Failure, result)
}
