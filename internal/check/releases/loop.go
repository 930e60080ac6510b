// Package releases finds the bugs of a release, and the later releases that fix them.
//
// A search stops at its shortest counterexample, which hides the bugs with longer ones. [UntilPass]
// therefore applies the fix of each counterexample and searches again. [Survey] does so for several
// combinations of faults, and then drops the fixes that no search needs.
package releases

// UntilPass alternates between a search and the fix of its counterexample. It ends when search
// returns nil, when fix reports that it has changed nothing, or after a number of rounds.
func UntilPass[Counterexample any](rounds int, search func() (*Counterexample, error), fix func(*Counterexample) (bool, error)) error {
	for range rounds {
		found, err := search()
		if found == nil || err != nil {
			return err
		}
		if changed, err := fix(found); !changed || err != nil {
			return err
		}
	}
	return nil
}
