package proof

// Finding is one entry of a CI report about a proof.
type Finding struct {
	Name string
	Position
	Outcome Outcome
	Text    string  // the result in a sentence
	Example string  // the state and the step of a failure
	Seconds float64 // the first Finding has the time of the whole proof
}
