// Package run builds a command like mc from your own models and specs.
//
//	//go:embed specs
//	var files embed.FS
//
//	func main() { run.Main(run.Models{run.Of(jugs.Template)}, run.Specs{Files: files}) }
//
// [Of] registers a model.Template. [Main] provides mc's commands, such as check, replay,
// show and explore, with the same flags, output formats and exit codes. The directory
// examples/lock contains a complete program.
//
// To check a model without a command line, use package explorer or mctest.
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
