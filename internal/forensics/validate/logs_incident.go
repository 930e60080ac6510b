package validate

import (
	"fmt"
	"slices"
	"strings"

	"mc/internal/base/english"
)

const (
	maxCauses  = 2
	maxActions = 4
)

// incident writes what was lost or is at risk, why, and what to do.
func (t *validated) incident() {
	l := t.Logs
	t.total("Lost", l.where(func(p *Partition) bool { return p.Data == DataLost }), func(p *Partition) (n int64, atLeast bool) {
		for _, r := range p.Removed {
			if r.Class == committedClass {
				n, atLeast = n+r.Last-r.First+1, atLeast || r.AtLeast
			}
		}
		return n, atLeast || n == 0
	})
	t.total("At risk", l.where(func(p *Partition) bool { return p.AtRisk != nil }), func(p *Partition) (int64, bool) {
		if r := p.AtRisk; r.First != nil && r.Last != nil {
			return *r.Last - *r.First + 1, r.AtLeast
		}
		return 0, true
	})
	t.total("Possibly lost", l.where(func(p *Partition) bool {
		return p.Data == DataUnknown && (p.Cause != "" || len(p.Removed) > 0 && !p.Removed[0].Routine)
	}), func(p *Partition) (n int64, atLeast bool) {
		for _, r := range p.Removed {
			if !r.Routine {
				n += r.Last - r.First + 1
			}
		}
		return n, n == 0
	})
	if earlier := l.where(func(p *Partition) bool { return p.LostEarlier }); len(earlier) > 0 {
		t.line("Lost earlier: records in %s. To see those losses, select an earlier period.", t.join(namesOf(earlier), maxNames))
	}
	t.advice("Cause", maxCauses, func(p *Partition) []string {
		if p.Cause == "" {
			return nil
		}
		return []string{p.Cause}
	})
	t.advice("Action", maxActions, func(p *Partition) []string { return p.Actions })
}

func (t *validated) strayFolders() {
	var all []Citation
	for i := range t.Logs.Partitions {
		all = append(all, t.Logs.Partitions[i].Stray...)
	}
	if len(all) > 0 {
		t.Printf("\nStray folders, which Kafka neither serves nor deletes:\n")
	}
	t.list("  ", "folder", len(all), maxRows, func(i int) {
		t.line("  %s  %s", t.position(all[i].File, all[i].Line), all[i].Says)
	})
}

func namesOf(partitions []*Partition) (names []string) {
	for _, p := range partitions {
		names = append(names, p.Name)
	}
	return names
}

// total writes the sum of the partitions' offsets.
func (t *validated) total(label string, partitions []*Partition, count func(*Partition) (n int64, atLeast bool)) {
	var sum int64
	atLeast := false
	for _, p := range partitions {
		n, more := count(p)
		sum, atLeast = sum+n, atLeast || more
	}
	switch names := t.join(namesOf(partitions), maxNames); {
	case len(partitions) == 0:
	case sum == 0:
		t.line("%s: an unknown number of records in %s.", label, names)
	default:
		t.line("%s: %s in %s.", label, offsetCount(sum, atLeast), names)
	}
}

// advice writes each distinct sentence once. The first sentences of all
// partitions precede their second ones, because they are more urgent.
func (t *validated) advice(label string, most int, textsOf func(*Partition) []string) {
	texts, names := t.group(textsOf)
	rank := map[string]int{}
	affected := t.Logs.where(func(p *Partition) bool { return len(p.Actions) > 0 || p.Cause != "" })
	for _, p := range affected {
		for i, text := range textsOf(p) {
			if len(p.Preserve) == 0 {
				i += maxActions // Saving a copy comes first.
			}
			if old, ok := rank[text]; !ok || i < old {
				rank[text] = i
			}
		}
	}
	slices.SortStableFunc(texts, func(a, b string) int { return rank[a] - rank[b] })
	t.list("", strings.ToLower(label), len(texts), most, func(i int) {
		if list := names[texts[i]]; len(list) < len(affected) {
			t.line("%s (%s): %s", label, t.join(list, maxNames), texts[i])
		} else {
			t.line("%s: %s", label, texts[i])
		}
	})
}

func offsetCount(n int64, atLeast bool) string {
	if atLeast {
		return "at least " + english.Quantity(n, "offset")
	}
	return english.Quantity(n, "offset")
}

func (r *RecordsAtRisk) summary(withCount bool) string {
	if r.First == nil || r.Last == nil {
		return "records are at risk"
	}
	text := fmt.Sprintf("records are at risk at offsets %d to %d", *r.First, *r.Last)
	if withCount {
		text += " (" + offsetCount(*r.Last-*r.First+1, r.AtLeast) + ")"
	}
	return text
}
