// Package tla groups the parts of TLA+ that packages outside mc/model/tla need: PlusCal, the text
// of values, temporal formulas and the results of proofs.
//
// Its packages may import internal/base. DEVELOPING.md has the order of all directories.
package tla
