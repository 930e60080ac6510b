// Package document defines the JSON of comparisons, errors, proofs, releases and replays.
package document
