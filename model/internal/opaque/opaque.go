// Package opaque connects the packages model and core without adding to the
// public API of model.
package opaque

// State stands for the first byte of a state whose type is known only at run
// time. Use only pointers to it: copying or comparing a State covers one byte.
type State struct{ First byte }
