package shards

import (
	"cmp"

	"mc/explorer/internal/parts"
	"mc/explorer/internal/store"
)

// Gatherer gathers what a task finds, on behalf of one goroutine, and writes it sorted:
// when there is no room for more, and at the end.
type Gatherer struct {
	files   parts.Folder
	kind    string
	of      Kind // of the parts
	form    parts.Saved
	key     int // words that identify a record
	most    int // records that there is room for
	records *parts.Records
	done    []Part
	err     error
}

// Gather makes a gatherer that takes so many bytes.
func (f Folder) Gather(a Attempt, bytes uint64) *Gatherer {
	most := bytes / uint64(8*(f.Words+1)) / 2 // as many again while it grows
	return &Gatherer{files: f.files(), kind: a.kind("candidates"), form: parts.Saved{Sorted: true, Rules: true}, key: f.Words,
		most: max(1024, int(most)), records: parts.NewRecords(f.Words)}
}

// gatherKind makes a gatherer of the records of one kind.
func (f Folder) gatherKind(a Attempt, kind Kind, bytes uint64) *Gatherer {
	g := f.of(kind).Gather(a, bytes)
	g.kind, g.of, g.form.Rules, g.key = a.kind(string(kind)), kind, false, min(g.key, fingerprintWords)
	g.files.Plain = kind == Keys // They consist mostly of hashes.
	return g
}

// add takes one record with its rule or level.
func (g *Gatherer) add(record []uint64, mark uint64) {
	g.records.Add(record, mark)
	g.makeRoom()
}

// Add takes the states of a batch with their rules, and empties it.
func (g *Gatherer) Add(b *store.Batch) {
	for i := range b.N {
		g.records.Add(b.State(i), uint64(b.Rules[i]))
	}
	b.N = 0
	g.makeRoom()
}

func (g *Gatherer) makeRoom() {
	if g.records.Len() >= g.most {
		g.order()
		if g.records.Len() > g.most/2 {
			g.write()
		}
	}
}

// order sorts what is at hand; of equal states the one with the first rule is kept.
func (g *Gatherer) order() {
	g.records.Sort()
	g.records.UniqueBy(g.key)
}

// write makes a file of what is at hand.
func (g *Gatherer) write() {
	if g.err == nil && g.records.Len() > 0 {
		p, err := g.files.Write(g.kind, g.form, g.records.All)
		if g.err = err; err == nil {
			var kept Part
			kept, g.err = keep(&g.files, p)
			kept.Kind = g.of
			g.done = append(g.done, kept)
		}
	}
	g.records.Empty()
}

// Bytes returns the memory of the records that are not written yet.
func (g *Gatherer) Bytes() uint64 { return uint64(g.records.Len() * 8 * (g.files.Words + 1)) }

// Err is the first failure.
func (g *Gatherer) Err() error { return cmp.Or(g.err, g.records.Err) }

// End writes what is left, and says which files there are.
func (g *Gatherer) End() ([]Part, error) {
	defer g.records.Free()
	if err := g.Err(); err != nil {
		return nil, err
	}
	g.order()
	g.write()
	return g.done, g.Err()
}
