package predicate

import (
	"mc/model"
	"mc/model/transition"
)

// Fields calls FieldsSystem with a typed model.
func Fields[S comparable](m *model.Model[S], v model.Values) (*Vocabulary, error) {
	return FieldsSystem(transition.Of(m), v)
}
