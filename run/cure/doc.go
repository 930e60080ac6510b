// Package cure takes the schedule of a trace to other rules: another variant of
// its model, another model with the same kind of state, or other constants. It
// says what becomes of the schedule there, and which of the later rules is the
// first to close the hole that the trace shows.
//
//	owner, err := cure.Owner(models, trace)
//	comparison, err := cure.Rules{As: "kip-101"}.Compare(models, trace)
//	trace.Closed, err = cure.ClosedBy(models, owner, trace)
//
// To suggest a fix, mc replays the counterexample on each later protocol version, and
// with each bug fix that the spec leaves disabled. If the violation remains, mc tries
// configuration changes and unreleased fixes. The suggestion cites a KIP or ticket only
// if the spec lists it under "refs".
//
// A replay skips the steps that the other version cannot take, so it can miss a
// violation. For example, KRaft brokers before Kafka 3.6 need extra metadata updates
// that traces from newer releases lack.
package cure
