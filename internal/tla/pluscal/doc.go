// Package pluscal translates PlusCal algorithms to TLA+.
//
// It implements the language of "A PlusCal User's Manual" by Leslie Lamport, in both
// the C-syntax and the P-syntax. Its output is that of the standard translator,
// pcal.trans 1.12, byte for byte, so that both tools can work on the same file.
// The last section lists the exceptions. Where the manual and pcal.trans disagree,
// the package follows pcal.trans.
//
// [Translate] updates the translation in the text of a module. [Prepare] serves the
// model checker: it translates a module that has no translation, detects a stale
// translation, and maps positions in the translation back to the algorithm.
//
// A translation has these steps:
//
//  1. The parser builds a syntax tree and expands macros. It does not parse TLA+
//     expressions, but keeps their tokens and layout.
//  2. addLabels applies the label rules, and rename makes all names distinct.
//     The checker then finds the constructs whose meaning pcal.trans changes.
//  3. lower turns each label into an action that assigns to pc and stack.
//  4. The emitter writes the declarations, Init, the actions, Next and Spec.
//
// The steps stop at the first error: they panic with an [*Error], which Translate returns.
//
// # Differences from pcal.trans
//
//   - In "call P(); goto l", pcal.trans returns to a wrong label if l is missing or must be
//     renamed. mc reports the missing label, or returns to the renamed one.
//   - pcal.trans writes invalid TLA+ for an empty then clause if the else clause assigns nothing
//     and has no label, for a recursive tail call without parameters, and for a very long
//     procedure name. mc's translation is valid.
//   - pcal.trans writes invalid TLA+ for a stray ";" or another symbol in place of a name.
//     mc reports an error.
//   - pcal.trans continues after an unknown option in an options statement. mc stops.
//   - pcal.trans can fail if a macro argument is shorter than its parameter, in an expression
//     of several lines. mc's translation is valid.
//   - pcal.trans takes a comment that mentions BEGIN TRANSLATION for the marker, and deletes
//     the text up to END TRANSLATION. mc ignores the comment, unless a translation follows it.
//   - The layout or a checksum can differ if a process identifier or a subscript spans several
//     lines, or if a uniprocess algorithm has a renamed label with + or -.
package pluscal
