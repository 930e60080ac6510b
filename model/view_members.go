package model

import (
	"slices"
	"strings"
)

// Members returns the records of a field of the kind [Acknowledged]. For a field of the empty kind
// that holds a set, such as "{b1, b2}", it returns the elements. It returns nil for any other field.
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
