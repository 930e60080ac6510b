package wording

import "fmt"

// Inapplicable is the error for a constant that has no meaning with the values of the others.
type Inapplicable struct {
	Model, Name     string
	Need            string // the condition of the constant, such as "truncation=on-fetch"
	Constant, Value string // the setting that fails the condition
}

func (e *Inapplicable) Error() string {
	return fmt.Sprintf("%s: %s does not apply: it requires %s, but %s is %s", e.Model, e.Name, e.Need, e.Constant, e.Value)
}
