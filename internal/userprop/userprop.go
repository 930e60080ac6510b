// Package userprop identifies the properties that a user adds to a built-in model.
package userprop

// Family is the family of every predicate, and of each invariant that a Go test adds.
const Family = "asked"
