// Package profile holds what mc knows about one of its own models beyond its rules and properties.
//
// A profile travels with its model: a template, the models that it builds and their
// outcomes all point to it. A template that wraps another therefore keeps it.
// Nothing finds a profile by the name of a model.
//
// The profile includes the display text of package wording. Both packages may import only
// internal/base. internal/README.md has the order of all directories.
package profile
