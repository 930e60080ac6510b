package document

import "mc/model"

// Obligation is one entry of a CI report about a proof.
type Obligation struct {
	Name         string
	File         string
	Line, Column int
	Verdict      model.Verdict // holds, violated or inconclusive
	Text         string        // the result in a sentence
	Example      string        // the state and the step of a failure
	Seconds      float64       // the first Obligation has the time of the whole proof
}
