package itf

import (
	"crypto/sha256"
	"encoding/hex"
	"slices"
	"strings"

	"mc/internal/base/itfvalue"
	"mc/traces/internal/jsontext"
)

// sumOf returns a checksum of the variables that does not depend on key order.
func sumOf(members []jsontext.Member) string { return digest(sorted(jsontext.Tree{Object: members})) }

func digest(t jsontext.Tree) string {
	sum := sha256.Sum256(t.Text(nil))
	return hex.EncodeToString(sum[:8])
}

func byKey(a, b jsontext.Member) int { return strings.Compare(a.Key, b.Key) }

// sorted returns a copy of t with the keys of every object in order.
func sorted(t jsontext.Tree) jsontext.Tree {
	t.Object, t.Array = slices.Clone(t.Object), slices.Clone(t.Array)
	slices.SortFunc(t.Object, byKey)
	for i, m := range t.Object {
		t.Object[i].Value = sorted(m.Value)
	}
	for i, item := range t.Array {
		t.Array[i] = sorted(item)
	}
	return t
}

// accepts reports whether the variables of a state agree with its checksum.
//
// The checksum of release f4025b4 depends on key order, so it cannot be recomputed
// after a formatter has sorted the keys. The variables of such a file are ignored:
// the trace comes from mc.state, which the trace's own checksums cover.
func (h *stateHead) accepts(members []jsontext.Member) bool {
	variables := jsontext.Tree{Object: members}
	orderDependent := h.Picks == nil && !variables.Member(itfvalue.NondetPicks).Empty()
	if orderDependent {
		return h.keysSorted || digest(variables) == h.Sum
	}
	return sumOf(members) == h.Sum
}
