// Package view groups the packages that describe one state or one step: its fields, its diagram
// and its effects. They know neither traces nor searches.
//
// Its packages may import model, the packages that serve every model, and everything below those.
// DEVELOPING.md has the order of all directories.
package view
