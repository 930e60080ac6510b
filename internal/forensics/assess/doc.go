// Package assess finds what can go wrong in a cluster with a given release,
// configuration and set of faults.
//
//	know, err := assess.Read(suite)
//	setup, err := know.Setup("3.9", settings)
//	answer, err := assess.Run(ctx, know, setup, assess.Options{Workers: 2})
//	err = know.Text(os.Stdout, answer, false, 80)
//
// Two files of the suite describe the system. assess/configuration.yml maps settings
// and faults to the model's constants. assess/harms.yml lists the known risks.
//
// An assessment plays the known scenarios on the cluster (scenario.go). It then
// searches every combination of one fault, two faults, and so on (sweep.go). Each
// counterexample is attributed to a risk whose fix removes it, and the search goes on
// with that fix applied (cause.go). A loss is avoidable if a rerun with the recommended
// settings lacks it (recommended.go), or if its risk has a remedy that is not optional.
//
// The search uses one record at first. If it finds no loss, it tries two records. The
// report gives the source of each setting's value. If the settings do not say whether
// an optional feature such as ELR is enabled, both cases are assessed, and a loss in
// either case counts as a loss.
package assess
