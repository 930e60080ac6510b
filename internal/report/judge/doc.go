// Package judge decides whether the result of a check is a pass.
//
// The explorer gives each property a verdict. This package makes the decisions that follow,
// for mc's commands, its reports and package mctest:
//
//   - [Check] and [Simulation] compare the verdicts with the expected ones.
//   - [Comparison.Code] gives the exit code of a table of checks.
//   - [Violation] gives the exit code of an unexpected violation.
//   - [Run.Row] and [Sampled.Status] give the status that a result shows for each property.
//   - [Trace] selects the trace to show.
//
// [Check] has the one rule for exit code 0. A result's [Omissions] take part in it by their [Scope].
package judge
