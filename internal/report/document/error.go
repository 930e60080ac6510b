package document

import "encoding/json"

// ErrorSchema names the format.
const ErrorSchema = "mc.error/1"

// Error describes why a command, or one of its specs, has no result.
type Error struct {
	Schema   string          `json:"schema"`
	Spec     string          `json:"spec,omitempty"`
	ExitCode int             `json:"exit_code"`
	Error    string          `json:"error"`
	Causes   []Cause         `json:"causes,omitempty"`
	Warnings []string        `json:"warnings,omitempty"`
	Trace    json.RawMessage `json:"trace,omitempty"`
}

// Cause is one error in a spec, a TLA+ module or a configuration.
type Cause struct {
	Kind    string `json:"kind"`
	Message string `json:"message"`
	File    string `json:"file,omitempty"`
	Line    int    `json:"line,omitempty"`
	Column  int    `json:"column,omitempty"`
	Flag    string `json:"flag,omitempty"`
}
