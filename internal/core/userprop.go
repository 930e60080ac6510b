package core

// UserFamily is the family of every predicate, and of each invariant that a Go test adds.
const UserFamily = "asked"
