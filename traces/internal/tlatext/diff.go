package tlatext

import (
	"fmt"
	"slices"
)

// short is the length up to which a value is easier to read than its difference from another.
const short = 48

// Change is a part of a value that differs between two states.
type Change struct {
	Path          string // such as state[b1].log
	Before, After string
}

// Diff returns the parts in which two values of the named variable differ.
func Diff(name, before, after string) []Change { return diff(Change{name, before, after}, 0) }

func diff(whole Change, depth int) (changes []Change) {
	if Equal(whole.Before, whole.After) {
		return nil
	}
	was, is := parse(whole.Before, depth), parse(whole.After, depth)
	if was.kind != is.kind || is.kind == atom || is.kind == set || len(was.items) != len(is.items) {
		return []Change{whole}
	}
	old := make(map[string]string, len(was.items))
	for i, item := range was.items {
		old[canonical(was.key(i), depth+1)] = item
	}
	for i, item := range is.items {
		before, found := old[canonical(is.key(i), depth+1)]
		if !found || len(is.key(i)) > short {
			return []Change{whole}
		}
		path := whole.Path + "[" + is.key(i) + "]"
		if is.kind == record {
			path = whole.Path + "." + is.key(i)
		}
		changes = append(changes, diff(Change{path, before, item}, depth+1)...)
	}
	if len(changes) > 1 && len(whole.After) <= short {
		return []Change{whole}
	}
	return changes
}

// key returns the index, field name or argument that selects item i.
func (n node) key(i int) string {
	if n.kind == sequence {
		return fmt.Sprint(i + 1)
	}
	return n.keys[i]
}

// Formula returns a TLA+ formula that defines the new value. If the value is long and
// changes little, the formula refers to the old one, as in msgs' = msgs \cup {m}.
func (c Change) Formula() string {
	value := c.After
	if len(value) > short {
		if update := c.update(); update != "" && len(update) < len(value) {
			value = update
		}
	}
	return c.Path + "' = " + value
}

// update expresses the new value by the old one, or returns "".
func (c Change) update() string {
	was, is := parse(c.Before, 0), parse(c.After, 0)
	switch {
	case was.kind != is.kind || is.kind == atom:
		return ""
	case is.kind == set:
		return updateSet(c.Path, missing(was.items, is.items), missing(is.items, was.items))
	case is.kind == sequence:
		return updateSequence(c.Path, was.items, is.items)
	}
	rest := c.Path
	if removed := missing(was.keys, is.keys); len(removed) > 0 {
		if is.kind == record {
			return ""
		}
		rest = fmt.Sprintf(`[k_ \in (DOMAIN %s) \ %s |-> %[1]s[k_]]`, c.Path, set.join(removed))
	}
	if changed := missing(is.entries(), was.entries()); len(changed) > 0 {
		return is.kind.join(changed) + " @@ " + rest
	}
	return rest
}

func updateSet(path string, removed, added []string) string {
	switch {
	case len(removed) == 0:
		return path + ` \cup ` + set.join(added)
	case len(added) == 0:
		return path + ` \ ` + set.join(removed)
	}
	return fmt.Sprintf(`(%s \ %s) \cup %s`, path, set.join(removed), set.join(added))
}

func updateSequence(path string, was, is []string) string {
	common := min(len(was), len(is))
	switch {
	case len(was) > 0 && slices.Equal(was[1:], is):
		return "Tail(" + path + ")"
	case !slices.Equal(was[:common], is[:common]):
		return ""
	case len(is) == common:
		return fmt.Sprintf("SubSeq(%s, 1, %d)", path, common)
	case len(is) == common+1:
		return fmt.Sprintf("Append(%s, %s)", path, is[common])
	}
	return path + ` \o ` + sequence.join(is[common:])
}

// missing returns the items that others does not contain.
func missing(items, others []string) []string {
	present := make(map[string]bool, len(others))
	for _, item := range others {
		present[item] = true
	}
	return slices.DeleteFunc(slices.Clone(items), func(item string) bool { return present[item] })
}
