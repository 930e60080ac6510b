package model

import (
	"slices"
	"strings"
)

// Members returns the elements of a field that holds a set, such as "{b1, b2}", or the records of a field
// of the kind [Acknowledged]. It returns nil for any other field. Saved traces store such fields as text.
func (f Field) Members() []string {
	if f.Kind == Acknowledged {
		records := strings.FieldsFunc(f.Value, func(r rune) bool { return strings.ContainsRune(", {}[]", r) })
		return slices.DeleteFunc(records, func(record string) bool { return record == "none" })
	}
	list, isSet := strings.CutPrefix(strings.TrimSuffix(f.Value, "}"), "{")
	if !isSet || list == "" || f.Kind != "" {
		return nil
	}
	return strings.Split(list, ", ")
}
