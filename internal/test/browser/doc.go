// Package browser drives the explorer's page in Chromium, as a reader would: it clicks what
// it sees, and looks at what the page then shows.
//
//	cd internal/test/browser && go test -timeout 10m ./...
//
// It is a module of its own, so that the driver is no dependency of the product. The tests
// build what they open: the program, the same program for browsers, and the folder of the page.
//
// # Test hooks
//
// The tests select elements by data attributes, because classes are reserved for styling.
// These are the main attributes and what they identify:
//
//   - data-engine, data-theme, data-screen: the current engine, theme and screen
//   - data-busy: a screen waiting for a response, excluding searches
//   - data-error: a rejected request
//   - data-action, data-name: a control and its target, such as take and Fetch b2
//   - data-field, data-constant: a form input or model constant
//   - data-lane, data-off, data-hit, data-stricken: a node, and whether it is down, just
//     changed or involved in a violation
//   - data-log, data-cell, data-epoch, data-mark: a log, its records, their epochs and the
//     high watermark
//   - data-badge, data-arrow: membership of a set such as the ISR, and a message
//   - data-property: a property that the home page's search found
//   - data-variable, data-change, data-watch, data-processes: a variable of a TLA+ module, a
//     part that the step changed, a watched expression, and the table of processes
//   - data-reloaded: the notice after an edit of the module
//   - data-changed-steps: the notice about the steps that no longer have their recorded outcomes
//   - data-engine-notice: the download of the engine (loading or failed)
//   - data-start-advice: the text of a page whose scripts have not started
//   - data-cycle: the notice about a liveness counterexample, with the first step of its cycle
//   - data-picture, data-state, data-gone: a cluster picture, the state of a record, such as
//     committed or lost, and a record that its replica no longer has
//   - data-tab, data-caption, data-note, data-chooser: a comparison of the start page, the
//     caption of a step, the note below one version, and the steps of a clicked node
//   - data-explanation, data-explains, data-marked, data-fix: the explanation of a trace, its cause
//     or violation, a mark in a caption, and the sentence about the fix (named, none or pending)
//   - data-fault: an action that injects a fault
//   - data-refused, data-why: a disabled action and the reason
//   - data-story, data-step, data-future: the trace, its steps and undone steps
//   - data-glance, data-tree: the trace overview and the tree of explored traces
//   - data-claim, data-decided, data-alert: a property, whether it is violated or reached,
//     and its alert
//   - data-progress, data-states: a running search and its state count
//   - data-sought, data-way-step: a search outcome (found, none or limit) and its steps
//   - data-checked, data-result, data-verdict: the results of a full check
//   - data-halt: the first step that the current constants disable
//   - data-world, data-parting, data-switch: a compared version, the diverging step and a
//     differing constant
//   - data-command, data-replay-verdict: the command that prints a comparison, and its verdict
//   - data-page, data-at, data-diagram, data-question, data-blank, data-grade: a lesson page,
//     its step, diagram and question, a number to fill in, and an exercise result
//   - data-coach, data-hint: the status of a position in an exercise or a challenge, and a revealed hint
//   - data-goal, data-exercise-status: the task of an exercise, and the box with its advice or grade
//   - data-solved: the notice that the browser has stored a solution to the exercise
//   - data-given-steps: the steps of a prediction
//   - data-finding, data-impact: an assessed risk and its impact
package browser
