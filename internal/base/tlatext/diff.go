package tlatext

import (
	"fmt"
	"slices"
	"sort"
	"strings"
)

// short is the length up to which a value is easier to read than its difference from another.
const short = 48

// Change is a part of a value that differs between two states.
type Change struct {
	Path          string // such as state[b1].log
	Before, After string
}

// Diff returns the parts in which two values of the named variable differ.
func Diff(name, before, after string) []Change {
	whole := Change{name, before, after}
	if before == after {
		return nil
	} else if _, grown := whole.appended(); grown {
		return []Change{whole}
	}
	return diff(whole, startDepth(after))
}

func diff(whole Change, depth int) (changes []Change) {
	if Equal(whole.Before, whole.After) {
		return nil
	}
	if _, grown := whole.appended(); grown || whole.wrapped() >= 0 {
		return []Change{whole}
	}
	was, is := Parse(whole.Before, depth), Parse(whole.After, depth)
	if was.Kind != is.Kind || is.Kind == Atom || is.Kind == Set || len(was.Items) != len(is.Items) {
		return []Change{whole}
	}
	old, sameKeys := was.itemsFor(is.Keys, depth)
	if !sameKeys || slices.ContainsFunc(is.Keys, func(key string) bool { return len(key) > short }) {
		return []Change{whole}
	}
	size := 0
	for i, item := range is.Items {
		if item == old[i] {
			continue
		}
		path := whole.Path + "[" + is.key(i) + "]"
		if is.Kind == Record {
			path = whole.Path + "." + is.key(i)
		}
		changes, size = append(changes, diff(Change{path, old[i], item}, depth+1)...), size+len(item)
	}
	// A queue that moves by one place changes at every index.
	const many = 8
	moved := is.Kind == Sequence && len(changes) > many && len(updateSequence(whole.Path, was.Items, is.Items)) < size/2
	if moved || len(changes) > 1 && len(whole.After) <= short {
		return []Change{whole}
	}
	return changes
}

// itemsFor returns the items of n in the order of keys. It reports false if n lacks a key.
func (n Value) itemsFor(keys []string, depth int) (items []string, ok bool) {
	if slices.Equal(n.Keys, keys) {
		return n.Items, true
	}
	byKey := make(map[string]string, len(n.Items))
	for i, item := range n.Items {
		byKey[canonical(n.Keys[i], depth+1)] = item
	}
	for _, key := range keys {
		item, found := byKey[canonical(key, depth+1)]
		if !found {
			return nil, false
		}
		items = append(items, item)
	}
	return items, true
}

// appended returns the items that follow all the old items of a set or sequence. This
// change is so common in long traces that it is found without parsing the old items.
func (c Change) appended() (added Value, ok bool) {
	for _, k := range []Kind{Set, Sequence} {
		n := notations[k]
		old, closed := strings.CutSuffix(c.Before, n.close)
		rest, kept := strings.CutPrefix(c.After, old)
		if rest, more := strings.CutPrefix(rest, n.separator); closed && kept && more && strings.HasPrefix(old, n.open) {
			added = Parse(n.open+rest, 0)
			return added, len(added.Items) > 0
		}
	}
	return Value{}, false
}

// wrapped returns the offset at which the new value contains the long old value, or -1.
func (c Change) wrapped() int {
	if len(c.Before) <= short || len(c.After) <= len(c.Before) || !structural[c.Before[0]] {
		return -1
	}
	at, i := strings.Index(c.After, c.Before), 0
	for i < at {
		length, _ := token(c.After[i:])
		i += length
	}
	if i != at { // The match is inside a string.
		return -1
	}
	return at
}

// key returns the index, field name or argument that selects item i.
func (n Value) key(i int) string {
	if n.Kind == Sequence {
		return fmt.Sprint(i + 1)
	}
	return n.Keys[i]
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
	if added, ok := c.appended(); ok && added.Kind == Set {
		return updateSet(c.Path, nil, added.Items)
	} else if ok {
		return appendTo(c.Path, added.Items)
	}
	if rest, grown := strings.CutPrefix(c.After, strings.TrimSuffix(c.Before, `"`)); grown && strings.HasPrefix(c.Before, `"`) {
		return c.Path + ` \o "` + rest
	}
	if at := c.wrapped(); at > 0 {
		return c.After[:at] + c.Path + c.After[at+len(c.Before):]
	}
	was, is := Parse(c.Before, 0), Parse(c.After, 0)
	switch {
	case was.Kind != is.Kind || is.Kind == Atom:
		return ""
	case is.Kind == Set:
		return updateSet(c.Path, missing(was.Items, is.Items), missing(is.Items, was.Items))
	case is.Kind == Sequence:
		return updateSequence(c.Path, was.Items, is.Items)
	}
	rest := c.Path
	if removed := missing(was.Keys, is.Keys); len(removed) > 0 {
		if is.Kind == Record {
			return ""
		}
		rest = fmt.Sprintf(`[k_ \in (DOMAIN %s) \ %s |-> %[1]s[k_]]`, c.Path, Set.join(removed))
	}
	if changed := missing(is.entries(), was.entries()); len(changed) > 0 {
		return is.Kind.join(changed) + " @@ " + rest
	}
	return rest
}

func updateSet(path string, removed, added []string) string {
	switch {
	case len(removed) == 0:
		return path + ` \cup ` + Set.join(added)
	case len(added) == 0:
		return path + ` \ ` + Set.join(removed)
	}
	return fmt.Sprintf(`(%s \ %s) \cup %s`, path, Set.join(removed), Set.join(added))
}

func updateSequence(path string, was, is []string) string {
	common := min(len(was), len(is))
	switch {
	case len(is) > common && slices.Equal(was, is[:common]):
		return appendTo(path, is[common:])
	case len(was) > 0 && slices.Equal(was[1:], is):
		return "Tail(" + path + ")"
	case len(was) > 1 && len(is) >= len(was) && slices.Equal(was[1:], is[:len(was)-1]):
		return appendTo("Tail("+path+")", is[len(was)-1:])
	case !slices.Equal(was[:common], is[:common]):
		return splice(path, was, is)
	}
	return fmt.Sprintf("SubSeq(%s, 1, %d)", path, common)
}

func appendTo(old string, items []string) string {
	if len(items) == 1 {
		return fmt.Sprintf("Append(%s, %s)", old, items[0])
	}
	return old + ` \o ` + Sequence.join(items)
}

// splice concatenates the long runs that two sequences share with the other new items.
func splice(path string, was, is []string) string {
	positions := map[string][]int{}
	for i, item := range was {
		positions[item] = append(positions[item], i)
	}
	var parts, literal []string
	flush := func() {
		if len(literal) > 0 {
			parts, literal = append(parts, Sequence.join(literal)), nil
		}
	}
	for i, next := 0, 0; i < len(is); {
		from, length, size := 0, 0, 0
		if at := positions[is[i]]; at != nil {
			from = at[sort.SearchInts(at, next)%len(at)]
			for ; from+length < len(was) && i+length < len(is) && was[from+length] == is[i+length]; length++ {
				size += len(is[i+length]) + len(", ")
			}
		}
		if size <= short {
			literal, i = append(literal, is[i]), i+1
			continue
		}
		if flush(); length == len(was) {
			parts = append(parts, path)
		} else {
			parts = append(parts, fmt.Sprintf("SubSeq(%s, %d, %d)", path, from+1, from+length))
		}
		i, next = i+length, from+length
	}
	flush()
	return strings.Join(parts, ` \o `)
}

// missing returns the items that others does not contain.
func missing(items, others []string) []string {
	present := make(map[string]bool, len(others))
	for _, item := range others {
		present[item] = true
	}
	return slices.DeleteFunc(slices.Clone(items), func(item string) bool { return present[item] })
}
