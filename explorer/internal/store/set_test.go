package store

import (
	"math/rand/v2"
	"runtime"
	"slices"
	"sync"
	"sync/atomic"
	"testing"

	"mc/explorer/internal/mem"
	"mc/explorer/internal/runs/runstest"
	"mc/internal/test/testtier"
)

const testWords = 2

// openers create each kind of set, given a directory for temporary files.
var openers = map[string]func(o RankedOptions, dir string) (*Ranked, error){
	"exact":    func(o RankedOptions, _ string) (*Ranked, error) { return NewRanked(o) },
	"interned": func(o RankedOptions, _ string) (*Ranked, error) { return NewInternedRanked(o) },
	"fp64":     func(o RankedOptions, dir string) (*Ranked, error) { return NewHashedRanked(o, 64, dir) },
	"fp128":    func(o RankedOptions, dir string) (*Ranked, error) { return NewHashedRanked(o, 128, dir) },
}

func openLeastRule(t testing.TB, name string, o RankedOptions) *Ranked {
	o.Words, o.LeastRule, o.Committed = testWords, true, func() {}
	r, err := openers[name](o, t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	return r
}

type stateKey [testWords]uint64

// ruledGraph is a graph in which many rules lead to each state.
type ruledGraph struct {
	size  uint64
	rules int
}

func (g ruledGraph) successors(from stateKey, visit func(to stateKey, rule uint8)) {
	random := rand.New(rand.NewPCG(from[0], g.size))
	for range 6 {
		n := random.Uint64N(g.size)
		visit(stateKey{n * 0x9e3779b97f4a7c15, n % 977}, uint8(random.IntN(g.rules)))
	}
}

// reference returns the states in the order of a queue, and credits each to the least rule in its level.
func (g ruledGraph) reference() (queue []stateKey, created []int64) {
	queue, created = []stateKey{{}}, make([]int64, g.rules)
	seen := map[stateKey]bool{{}: true}
	for from := 0; from < len(queue); {
		least, level := map[stateKey]uint8{}, queue[from:]
		from = len(queue)
		for _, state := range level {
			g.successors(state, func(to stateKey, rule uint8) {
				if !seen[to] {
					seen[to], least[to], queue = true, rule, append(queue, to)
				} else if had, open := least[to]; open {
					least[to] = min(had, rule)
				}
			})
		}
		for _, rule := range least {
			created[rule]++
		}
	}
	return queue, created
}

// expand adds the successors of some states with new writers.
func (g ruledGraph) expand(t *testing.T, r *Ranked, states RankRange, workers int) {
	var next atomic.Int64
	var wg sync.WaitGroup
	portions, writers := states.Cut(50), make([]*RankedWriter, workers)
	r.SetWorkers(workers)
	for i := range writers {
		writers[i] = r.Writer()
	}
	for _, w := range writers {
		wg.Go(func() {
			b := NewBatch(testWords)
			for i := next.Add(1) - 1; i < int64(len(portions)); i = next.Add(1) - 1 {
				read, err := states.Read(portions[i], make([]uint64, 50*testWords))
				if err != nil {
					t.Error(err)
				}
				w.Start(portions[i])
				for state := range slices.Chunk(read, testWords) {
					g.successors(stateKey(state), func(to stateKey, rule uint8) {
						b.Rules[b.N] = rule
						if b.N += copy(b.State(b.N), to[:]) / testWords; b.N == BatchSize {
							w.AddBatch(b)
							runtime.Gosched() // lets later portions overtake this one
						}
					})
				}
				w.AddBatch(b)
				w.Finish()
			}
		})
	}
	wg.Wait()
}

// TestLeastRuleAgainstMap also saves an exact set twice within each level, and resumes from the second checkpoint.
func TestLeastRuleAgainstMap(t *testing.T) {
	testtier.Long(t)
	for seed := range testtier.Pick[uint64](2, 40) {
		g := ruledGraph{20_000 + seed, []int{20, MaxRules}[seed%2]}
		want, wantCreated := g.reference()
		for name := range openers {
			o := RankedOptions{Rules: g.rules, Workers: 4, Seed: seed, Memory: 1 << 20}
			if name == "exact" {
				o.Disk, o.Dir, o.Memory = runstest.NewMemory(), "run", 0
			} else if name == "interned" {
				o.Memory = 0
			}
			r, created := openLeastRule(t, name, o), make([]int64, g.rules)
			w, initial := r.Writer(), NewBatch(testWords)
			initial.N = 1
			w.Start(Portion{})
			w.AddBatch(initial)
			w.Finish()
			for depth, last := 1, (Portion{}); ; depth++ {
				if err := r.EndLevel(created); err != nil || r.Err() != nil {
					t.Fatal(err, r.Err())
				}
				if last = (Portion{last.To, r.Len()}); last.From == last.To {
					break
				}
				for i, third := range last.Append(nil, (last.To-last.From+2)/3) {
					g.expand(t, r, r.Range(third.From, third.To), 1+(depth+i)%4)
					if o.Dir != "" {
						r = checkpoint(t, r, depth, last, i == 1)
					}
				}
			}
			all := r.Range(0, r.Len())
			states, err := all.Read(all.Portion, make([]uint64, testWords*r.Len()))
			if err != nil || !slices.EqualFunc(slices.Collect(slices.Chunk(states, testWords)), want, func(a []uint64, b stateKey) bool { return stateKey(a) == b }) {
				t.Errorf("%s, seed %d: got %d states, %v; want %d in the order of a queue", name, seed, r.Len(), err, len(want))
			}
			if !slices.Equal(created, wantCreated) {
				t.Errorf("%s, seed %d: the rules are credited with %d, want %d", name, seed, created, wantCreated)
			}
			r.Free()
		}
	}
}

// checkpoint saves a set. If resume is set, it returns a new set with the saved states.
func checkpoint(t *testing.T, r *Ranked, depth int, last Portion, resume bool) *Ranked {
	saved, err := r.Save(depth)
	if err != nil {
		t.Fatal(err)
	}
	if r.Written(); !resume {
		return r
	}
	r.Free()
	r = openLeastRule(t, "exact", r.opt)
	if _, err := r.Restore(saved, last); err != nil {
		t.Fatal(err)
	}
	return r
}

func TestSmallestMemoryIsALimit(t *testing.T) {
	for memory, want := range map[uint64]bool{0: false, 1: true} {
		r := openLeastRule(t, "exact", RankedOptions{Disk: runstest.NewMemory(), Dir: "run", Rules: 1, Memory: memory, LeastBuffer: 1})
		fill(t, r, NewBatch(testWords), BatchSize)
		if r.Outgrown() != want {
			t.Errorf("with a limit of %d bytes, Outgrown reports %v", memory, !want)
		}
		r.Free()
	}
}

// A search learns only from Committed that the set has discarded states.
func TestRefusalAtChangeOfTurnIsReported(t *testing.T) {
	r := openLeastRule(t, "exact", RankedOptions{Rules: 1, Workers: 2})
	defer r.Free()
	var reported error
	r.opt.Committed = func() { reported = r.Err() }
	r.SetWorkers(2)
	first, second, batch := r.Writer(), r.Writer(), NewBatch(testWords)
	add := func(from, to uint64) {
		for ; from < to; from += BatchSize {
			numbered(batch, from)
			second.AddBatch(batch)
		}
	}
	first.Start(Portion{0, 1})
	second.Start(Portion{1, 2})
	add(0, 2*scratchRecords)
	first.Finish()
	defer mem.Ration(0)()
	add(2*scratchRecords, 4*scratchRecords) // The writer takes the turn, and finds no memory for its records.
	second.Finish()
	if r.Err() == nil || reported == nil {
		t.Errorf("the set has the error %v, and Committed saw %v", r.Err(), reported)
	}
}

func TestReadAcrossChunks(t *testing.T) {
	r := openLeastRule(t, "exact", RankedOptions{Rules: 1, Memory: 64 << 20})
	defer r.Free()
	const chunk = smallChunkBytes / (8 * testWords)
	fill(t, r, NewBatch(testWords), chunk+BatchSize)
	all := r.Range(0, r.Len())
	for from := uint64(chunk - 4); from <= chunk; from++ {
		var want []uint64
		for rank := from; rank < from+3; rank++ {
			state, _, err := r.State(rank)
			if err != nil {
				t.Fatal(err)
			}
			want = append(want, state...)
		}
		if got, err := all.Read(Portion{from, from + 3}, make([]uint64, len(want))); err != nil || !slices.Equal(got, want) {
			t.Errorf("the states from %d are %x, %v; want %x", from, got, err, want)
		}
	}
}
