// Package run turns models into a program. Its Main is the whole command line
// of mc for any set of models and the specs that come with them:
//
//	//go:embed specs
//	var files embed.FS
//
//	func main() { run.Main(run.Models{run.Of(jugs.Template)}, run.Specs{Files: files}) }
//
// That program has check, replay, show, matrix, explain, list and bench, with
// their flags, formats and exit codes; cmd/mc is one of its kind.
//
// The packages below do the work, and can be used without a command line:
//
//	registry   models without their types: check, play, replay, compare
//	specfile   spec files: what they may say, and complaints with their places
//	suite      names, specs and models: find, resolve, make a job
//	verdict    an outcome held against its expectations; exit codes
//	cure       a trace under other rules, and which of them closes its hole
//	matrix     scenarios by variants of a model
//	explain    what is known of a case, a ticket, a rule, a property, a symptom
//	lesson     scenes of runs with questions, and exercises that a run grades
//	search     texts by the words that somebody types
//	widen      more of what bounded a run, until something breaks
//	bench      measuring the engine
//	cache      results that need not be computed again
//	cli        flags, help, terminal
//
// To run specs from an existing program, use packages suite and registry instead of
// Main.
//
// # Lessons, risks, logs and symptoms
//
// The learn command reads lessons from specs/lessons, and the assess command reads risk
// definitions from specs/assess. To check a system's logs with the validate command,
// register a log parser by calling [OfRecorded].
//
// The why command explains symptoms that operators see, such as log lines. Describe
// them in specs/symptoms/*.yml. Each file names one kind of symptom, such as "log
// line", under the key "kind". The key "entries" lists the symptoms, each with these
// keys:
//
//   - name, means: the symptom's name and explanation
//   - words: a list of message texts, with <...> for the parts that vary
//   - by: the component that prints the message
//   - is: the symptom's category, such as "normal" (see docs/reference/json.md)
//   - releases: the affected releases (optional)
//   - next: advice for the operator (optional)
//   - left_out: behavior that the model omits (optional)
//   - see: related topics (optional)
package run
