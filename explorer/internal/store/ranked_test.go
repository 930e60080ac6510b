package store

import (
	"math/rand/v2"
	"runtime"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"unsafe"

	"mc/explorer/internal/runs/runstest"
	"mc/internal/test/testtier"
)

// randomGraph has the nodes below its size. If it is keyed, three nodes share a key.
type randomGraph struct {
	seed, size uint64
	keyed      bool
}

func (g randomGraph) key(node uint64) uint64 {
	if g.keyed {
		return node / 3
	}
	return node
}

// successors are mostly few, but sometimes more than a writer may hold without the turn.
func (g randomGraph) successors(node uint64) (list []uint64) {
	random := rand.New(rand.NewPCG(g.seed, node))
	n := random.IntN(8)
	if node == Root || random.IntN(1000) == 0 {
		n = 3000 >> random.IntN(8)
	}
	for range n {
		list = append(list, random.Uint64N(g.size))
	}
	return list
}

type rankedNode struct{ node, parent uint64 }

// reference is a breadth-first search with a queue.
func (g randomGraph) reference() (queue []rankedNode, created [3]int64) {
	seen := map[uint64]bool{}
	add := func(node, rank uint64) {
		for _, to := range g.successors(node) {
			if !seen[g.key(to)] {
				seen[g.key(to)], queue = true, append(queue, rankedNode{to, rank})
				if rank != Root {
					created[to%3]++
				}
			}
		}
	}
	add(Root, Root)
	for rank := 0; rank < len(queue); rank++ {
		add(queue[rank].node, uint64(rank))
	}
	return queue, created
}

func (g randomGraph) offer(w *RankedWriter, node, rank uint64) {
	for i, to := range g.successors(node) {
		key := g.key(to)
		w.Add(unsafe.Pointer(&key), unsafe.Pointer(&to), Link(rank, uint16(to%3)))
		if (node+uint64(i))%101 == 0 {
			runtime.Gosched() // lets later portions overtake this one
		}
	}
}

func (g randomGraph) expand(t *testing.T, r *Ranked, writers []*RankedWriter, level Level, size uint64) {
	var next atomic.Int64
	var wg sync.WaitGroup
	portions := level.Cut(size)
	r.SetWorkers(len(writers))
	for _, w := range writers {
		wg.Go(func() {
			for i := next.Add(1) - 1; i < int64(len(portions)); i = next.Add(1) - 1 {
				nodes, err := level.Read(portions[i], make([]uint64, size))
				if err != nil {
					t.Error(err)
				}
				w.Start(portions[i])
				for k, node := range nodes {
					g.offer(w, node, portions[i].From+uint64(k))
				}
				w.Finish()
			}
		})
	}
	wg.Wait()
}

func TestRankedAgainstQueue(t *testing.T) {
	for seed := range testtier.Pick[uint64](8, 400) {
		g, random := randomGraph{seed, 30_000, seed&1 != 0}, rand.New(rand.NewPCG(seed, 0))
		o := RankedOptions{Words: 1, Workers: 5, Seed: seed, Rules: 3, Committed: func() {}}
		if g.keyed {
			o.KeyWords = 1
		}
		if seed&2 != 0 {
			o.Disk, o.Dir, o.Memory, o.LeastBuffer = runstest.NewMemory(), "run", 200<<10, 1000
			if err := o.Disk.MkdirAll(o.Dir); err != nil {
				t.Fatal(err)
			}
		}
		open := NewRanked
		if seed&6 == 6 {
			o.Disk, o.Dir = nil, ""
			o.Memory *= 10
			open = func(o RankedOptions) (*Ranked, error) { return NewHashedRanked(o, 64<<(seed&1), t.TempDir()) }
		}
		r, err := open(o)
		if err != nil {
			t.Fatal(err)
		}
		writers := []*RankedWriter{r.Writer(), r.Writer(), r.Writer(), r.Writer(), r.Writer()}
		writers[0].Start(Portion{})
		g.offer(writers[0], Root, Root)
		writers[0].Finish()
		var created [3]int64
		for expanded := uint64(0); ; {
			if err := r.EndLevel(created[:]); err != nil || r.Err() != nil {
				t.Fatal(err, r.Err())
			}
			level := new(r.Range(expanded, r.Len()))
			expanded = r.Len()
			if level.Size() == 0 {
				break
			}
			g.expand(t, r, writers[:1+random.IntN(5)], level, 1+random.Uint64N(300))
		}
		var got []rankedNode
		for rank := range r.Len() {
			state, parent, err := r.State(rank)
			if err != nil {
				t.Fatal(err)
			}
			got = append(got, rankedNode{state[0], parent})
		}
		if want, counts := g.reference(); !slices.Equal(got, want) || created != counts || r.External() != (seed&2 != 0) {
			t.Errorf("%+v: got %d states by rules %d, want %d by %d", g, len(got), created, len(want), counts)
		}
		r.Free()
	}
}

// TestPackedLinks uses small chunks, so that many of them are recycled or freed.
func TestPackedLinks(t *testing.T) {
	const count = 150_000
	for _, siblings := range []int{2, 40, 3000} {
		links, random := linkTable{open: newArena(1, 8*markInterval)}, rand.New(rand.NewPCG(1, 2))
		defer links.open.free()
		var want []uint64
		for number, parent := uint64(0), uint64(0); number < count; number++ {
			if err := links.open.ensure(number, BatchSize); err != nil {
				t.Fatal(err)
			}
			if random.IntN(siblings) == 0 {
				parent = min(number, parent+1)
			} else if random.IntN(500) == 0 {
				parent = min(number, parent+random.Uint64N(300))
			}
			*links.at(number), want = parent<<linkRuleBits, append(want, parent<<linkRuleBits)
			if random.IntN(1000) == 0 {
				links.pack(number+1, random.IntN(2) == 0)
			}
		}
		for number, link := range want {
			if got := links.get(uint64(number)); got != link {
				t.Fatalf("%d siblings: link %d is %#x, want %#x", siblings, number, got, link)
			}
		}
		if links.pack(count, true); links.bytes(count) > count/2 {
			t.Errorf("%d siblings: %d links take %d bytes", siblings, count, links.bytes(count))
		}
	}
}

func TestAddSuccessorsAgainstAdd(t *testing.T) {
	for words := 1; words <= 4; words++ {
		var results [2][][]uint64
		for variant := range results {
			r, err := NewRanked(RankedOptions{Words: words, Workers: 1, Rules: 3, Committed: func() {}})
			if err != nil {
				t.Fatal(err)
			}
			w, random, created := r.Writer(), rand.New(rand.NewPCG(1, 2)), make([]int64, 3)
			w.Start(Portion{})
			w.Add(wordAt(make([]uint64, words), 0), nil, Link(Root, 0))
			w.Finish()
			for rank := uint64(0); r.EndLevel(created) == nil && rank < min(r.Len(), 300); rank++ {
				parent, from, _ := r.State(rank)
				results[variant] = append(results[variant], append(parent, from))
				rules := make([]uint16, 1+random.IntN(3*BatchSize)>>random.IntN(6))
				states := slices.Repeat(parent, len(rules))
				for i := range rules { // A third of the successors equal the parent, and the others differ in one bit.
					if rules[i] = uint16(random.IntN(3)); rank == 0 || random.IntN(3) > 0 {
						states[i*words+random.IntN(words)] ^= 1 << random.IntN(64)
					}
				}
				if w.Start(Portion{rank, rank + 1}); variant == 0 {
					w.AddSuccessors(wordAt(parent, 0), states, rules, Link(rank, 0))
				} else {
					for i, rule := range rules {
						w.Add(wordAt(states, i*words), nil, Link(rank, rule))
					}
				}
				w.Finish()
			}
			results[variant] = append(results[variant], []uint64{r.Len(), uint64(created[0]), uint64(created[1])})
			r.Free()
		}
		if len(results[0]) != 301 || !slices.EqualFunc(results[0], results[1], slices.Equal) {
			t.Errorf("%d words: AddSuccessors gives %v, and Add gives %v", words, results[0], results[1])
		}
	}
}
