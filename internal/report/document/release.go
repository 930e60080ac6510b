package document

// Survey lists the fixes of one release, and the searches that ran with all of them.
type Survey struct {
	Release string `json:"release"`
	Cluster string `json:"cluster"` // describes the sizes and the assumed settings

	// Sufficient is set if every search passed, apart from those that fail by design.
	Sufficient bool `json:"sufficient"`
	// Stopped names the limit that left a search, or the test of a fix, undecided.
	Stopped string `json:"stopped,omitempty"`

	Fixes    []Fix    `json:"fixes"`
	Searches []Search `json:"searches"`

	// Prerequisites has the other constants that the searches changed, because the fixes rely on them.
	Prerequisites map[string]string `json:"prerequisites,omitempty"`

	Subject string `json:"-"` // the product and the release
	Checked string `json:"-"` // names the invariants in a sentence

	Setup    []string `json:"-"` // the sizes and the settings of the searches, as noun phrases
	Faults   []string `json:"-"` // the highest bound of each fault
	Untested []string `json:"-"` // the guarantees that some searches are too small to test, as noun phrases

	Replaced []string `json:"-"` // sentences on the user's settings that the searches replace
	Caveats  []string `json:"-"` // sentences on the guarantees that some searches omit
	Seconds  float64  `json:"-"`
}

// Fix is the fix of one bug.
type Fix struct {
	Ticket  string            `json:"ticket,omitempty"`
	Summary string            `json:"summary"`
	Set     map[string]string `json:"set"` // without its prerequisites

	// Reproduced is set if a counterexample replays on the release without any fix.
	Reproduced bool `json:"reproduced"`

	Title   string `json:"-"` // the summary with the origin of the bug
	Effect  string `json:"-"` // such as "data loss"
	FixedIn string `json:"-"` // names the first releases with the fix
}

// Search is one combination of faults.
type Search struct {
	Faults     string            `json:"faults"`
	Set        map[string]string `json:"set"` // the constants, with the fixes
	Properties []string          `json:"properties"`
	Verdict    string            `json:"verdict"`             // holds, violated or inconclusive
	ByDesign   string            `json:"by_design,omitempty"` // why the protocol need not survive these faults
	States     uint64            `json:"states"`
	Command    string            `json:"command,omitempty"`

	Shutdowns string `json:"-"` // the crashes and power failures among Faults
	Effect    string `json:"-"` // of the violation, such as "data loss"
}
