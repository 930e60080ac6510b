// Package web serves the page of mc explore. It answers what the page asks of a model: where a course
// stands, what can be done next and what cannot and why, which claims are broken,
// how near trouble is, and what becomes of the same course under other rules.
//
//	engine := web.New(suite, "v1.2.3")
//	engine.Serve(ctx, []byte(`{"op":"at","place":{"spec":"kip-101-data-loss"}}`), reply)
//
// An engine remembers nothing that matters: each question says the whole place and
// the whole course, so that a page can go back, branch, be reloaded and be sent to
// somebody else. It keeps models that it has built only to be quick.
//
// Questions and answers are values of JSON (protocol.go). Two carriers bring
// them: a browser's worker that runs the engine as WebAssembly, and a server on
// loopback, which answers only its own page. The pages are the same.
//
// In the page, a number key runs an action and the arrow keys move through the trace.
// The page loads nothing from other servers. Its layout adapts to phones
// (docs/explorer/step-by-step-narrow.png), and fits five brokers on wide and narrow
// screens (docs/explorer/five-brokers.png, docs/explorer/five-brokers-narrow.png).
package web
