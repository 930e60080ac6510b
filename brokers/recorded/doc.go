// Package recorded has recordings of real clusters, and holds the model to them: every one is
// a run of its release, none that was tampered with is, and none is a run of other rules.
//
//	go test ./brokers/recorded -v
//
// testdata has them packed, a folder each; docs/reference/validate.md says what they are.
//
// mc must accept each recording and identify its lost records. The tests also corrupt
// recordings in 15 ways to check that mc detects inconsistencies. mc can miss one such
// corruption: a delayed timestamp that follows several seconds without log lines.
package recorded
