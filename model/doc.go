// Package model defines a system to check: its state, its actions and its properties.
//
// A first model needs four names:
//
//   - [Model] holds the initial states, the actions and the properties.
//   - [Rule] is an action.
//   - [Steps] receives the successors that an action produces.
//   - [Invariant] makes a property that every reachable state must satisfy.
//
// Pass the model to mctest.Check or explorer.Check. docs/writing-models.md is the tutorial.
// Everything else in this package is optional. For example, a [Template] builds a Model
// from constants, so that a spec can configure it. A spec is a YAML file that describes one
// check, much like a TLC configuration.
//
// # States
//
// The state type S may contain only booleans, integers of a fixed size, and arrays and
// structs of them, without padding. Two states are equal if their bytes are equal. Size
// the type for the largest configuration. If Model.Widest gives a mask of the bits that
// each field can have, the search stores only those bits. Package model/small has sets and
// queues for use in a state.
//
// # Actions
//
// An action's Expand function calls Step once for each successor of the state s. Step
// returns a copy of s to modify. If Expand does not call Step, the action is disabled in s.
//
//	{Name: "FillSmall", Doc: "Fill the small jug to the brim.",
//		Expand: func(s *Jugs, out *model.Steps[Jugs]) { out.Step().Small = 3 }}
//
// # Action parameters
//
// To print an argument with its type's String method, declare the parameter with
// [Each]. For a parameter whose value is a set, use small.SetParam and pass the set as
// a bitmask.
//
// An argument's printed name must not contain spaces, because traces and command-line
// flags identify a step by its action name and arguments.
//
// # Optional fields of actions and properties
//
//   - Rule.Tell returns the description of a step that traces show. In that
//     description, Story.Turns highlights important events, such as a commit.
//     Story.Held explains why the step left a value unchanged.
//   - Property.Parts splits a property into conditions, so that a counterexample shows
//     which condition failed.
//   - Property.Premise defines A in a property of the form "if A, then B". If A is
//     never true, the property is reported as vacuous.
//   - Property.Needs lists the settings that are required to check the property.
//
// If an invariant creates its error with [Wrong], trace diagrams highlight the values
// that the error mentions.
//
// # Liveness and fairness
//
// To combine several liveness properties, such as one per node, use [ForEach]. To check
// a liveness property only on traces that satisfy an assumption, call the property's If
// method.
//
// Use [Weak] for an action that stays enabled, and [Strong] for an action that is
// enabled intermittently. If you pass several actions, fairness applies to their
// disjunction. If you pass no actions, fairness applies to the whole next-state
// relation. To require fairness only in certain states, call the condition's While
// method. To require fairness only for certain transitions, set the condition's When
// predicate.
//
// A liveness counterexample is a lasso: a path that ends in a cycle. explorer.Check
// returns the lasso in the violated property's Run.Lasso field. To convert the lasso to
// a trace, call traces.RecordLasso.
//
// # Symmetry
//
// Symmetry reduction merges states that differ only in how the nodes are numbered.
// Write a Model.Canonical function that tries every numbering (small.Perms) and picks
// the smallest resulting state (small.Least). If the state stores no node IDs, the
// function can simply sort the nodes. If the function misses some symmetric states, the
// search is slower but still correct. If the nodes are not interchangeable, explain why
// in Model.Asymmetric.
//
// # Protocol versions
//
// [Variants] lists the versions of a protocol. [Variants.Over] makes the last version in
// the first entry of Families the default. Follow these rules so that versions can be
// compared:
//
//   - A comparison changes the protocol but keeps the workload and bounds. Each
//     constant must therefore declare whether it describes the protocol (OfVariant),
//     the workload (OfScenario) or a bound (OfBounds).
//   - A version can inherit constant values from the parent named in its Of field.
//     Declare parent versions in the first entry of Families.
//   - A trace replays on another version only if both versions declare the same
//     actions. If a version never uses an action, declare the action anyway and set its
//     Absent field. If the version uses another action instead, name that action in the
//     Counterpart field.
//   - If a version is implemented as a separate template, put the template's name in
//     the version's Model field. All versions must use the same state struct.
package model
