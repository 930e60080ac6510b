// Package traces saves, replays, compares and minimizes executions of a model.
//
// A search returns a counterexample as a path of states. [Record] turns that path into a
// [File], which contains text only. A File can be displayed without its model, and replayed
// with it.
//
//	f, err := traces.Record(m, path, traces.Meta{MC: "1.0", Property: "agree", Verdict: model.Violated})
//	err = f.Write(out)
//
//	f, err = traces.Read(in)
//	r, err := traces.Replay(m, f)
//	c, err := traces.Compare(m, f, fixed, [2]string{"old", "new"})
//	smaller, err := traces.Minimize(m, "agree", &r.Path, traces.MinimizeOptions{})
//
// [Replay] takes the saved steps again and checks that each produces the saved state.
// [Compare] takes them on a second model, such as one with a bug fixed, and reports where
// the two differ. [Minimize] searches for a smaller counterexample to the same property.
// Package traces/tell describes a File in English, and package traces/render exports it.
//
// # Terms
//
// Steps are numbered from 1, and state i is the state after step i. State 0 is the initial state.
// A view (model.View) is a state as the model displays it. It has one lane for each participant,
// such as a broker or the controller. The variables of a TLA+ state share one lane. A witness is
// the text in which a property describes its violation.
//
// A function whose name ends in System takes a transition.System instead of a model.Model.
// A System is a model without a Go type for its state, such as a loaded TLA+ specification.
//
// # Errors
//
// [Read] returns a [FileError] if a file is damaged or has an unknown format. Replay returns
// a [Divergence] if the file is valid but the model now behaves differently.
//
// # File format
//
// A trace file is a JSON object with a header, the initial state and one line for each step.
// The header names the model, its constants, the property and the verdict. A step has its
// action, a description, the exact state ("state") and the state as displayed ("view").
// Equal traces have equal bytes. Each step and the whole file carry a checksum.
//
// The "schema" field names the version. [File.Write] writes the newest version, in a compact form
// if the trace is large, and Read accepts every version.
// docs/reference/json.md describes every field.
//
// Some information is recomputed instead of stored. Change.What comes from the views before
// and after a step, and Replay restores Property.About from the model.
package traces
