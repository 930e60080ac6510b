package catalog

import "testing"

// A diagnosis can name a protective value, or one that a release introduced.
func TestEveryFixHasARuleAndAHarm(t *testing.T) {
	for e := range All {
		fixes := map[string]bool{e.constant.Prevents.By: true}
		for _, b := range e.History {
			fixes[b.Otherwise] = true
		}
		delete(fixes, "")
		for value := range fixes {
			if e.Values[value].Fix == "" {
				t.Errorf("%s=%s needs a Fix", e.Name, value)
			}
			hasHarm := e.Values[value].Cause != ""
			for other, phrases := range e.Values {
				hasHarm = hasHarm || other != value && phrases.Behavior != ""
			}
			if !hasHarm {
				t.Errorf("%s=%s needs a Cause", e.Name, value)
			}
		}
	}
}
