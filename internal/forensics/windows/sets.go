package windows

import (
	"slices"
	"strconv"
	"strings"
)

// ids is an ordered set of real broker ids. Nil means that the logs do not state the set.
type ids []int32

func (x ids) has(id int32) bool { return slices.Contains(x, id) }

func (x ids) within(y ids) bool {
	return !slices.ContainsFunc(x, func(id int32) bool { return !y.has(id) })
}

// differs reports whether both sets are stated and have different members.
func (x ids) differs(y ids) bool { return x != nil && y != nil && !(x.within(y) && y.within(x)) }

func (x ids) with(more ...int32) ids {
	for _, id := range more {
		if !x.has(id) {
			x = append(slices.Clip(x), id)
		}
	}
	return x
}

func (x ids) without(y ids) ids { return slices.DeleteFunc(slices.Clone(x), y.has) }

// or returns x if it is stated, and y otherwise.
func (x ids) or(y ids) ids {
	if x == nil {
		return y
	}
	return x
}

func (x ids) String() string {
	names := make([]string, len(x))
	for i, id := range x {
		names[i] = strconv.Itoa(int(id))
	}
	return "[" + strings.Join(names, ", ") + "]"
}
