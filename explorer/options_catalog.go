package explorer

import (
	"math/rand/v2"
	"slices"
	"strings"

	"mc/explorer/internal/frontier"
	"mc/explorer/internal/store"
)

// Store describes one way to store the visited states, and the features that it supports. [Stores]
// lists all stores. To select one, assign its Name to Options.Store.
type Store struct {
	// Name is the value for Options.Store.
	Name string
	// Doc is a short description for help texts.
	Doc string

	// Whole is true if the store compares complete states, so that no hash collision can hide a
	// state.
	Whole bool
	// Numbers is true if the store can retrieve a state by its index. Every search order except
	// breadth-first requires such a store.
	Numbers bool
	// Files is true if the store can use Options.Dir.
	Files bool
	// Spills is true if the store can move states to Options.Dir when memory runs short.
	Spills bool
	// Resumes is true if a search with this store can be saved in Options.Dir and resumed.
	Resumes bool

	inParts bool // the store needs packed states whose parts can be told apart
	open    func(o store.RankedOptions, dir string) (*store.Ranked, error)
}

// Search describes one order in which a search can visit states, and the features that it supports.
// [Searches] lists all orders. To select one, assign its Name to Options.Search.
type Search struct {
	// Name is the value for Options.Search.
	Name string
	// Doc is a short description for help texts.
	Doc string

	// Shortest is true if the order finds counterexamples of minimal length, and counts states by
	// level.
	Shortest bool
	// Workers is true if the order supports more than one worker.
	Workers bool
	// Stores is true if the order works with every store. Otherwise it needs a store whose field
	// Numbers is true.
	Stores bool
	// Spills is true if the search can move states to disk, provided that its store can.
	Spills bool
	// Resumes is true if the search can be saved and resumed, provided that its store can.
	Resumes bool

	promising bool                     // the frontier asks for the promise of states
	frontier  func() frontier.Frontier // nil: level by level
}

// These constants are the values of Options.Store.
const (
	// StoreExact stores complete states, so the search cannot miss a state. It is the default. The
	// exception is a TLA+ search that is sharded or outgrows memory, which can use 128-bit
	// fingerprints instead. Result.Store is then StoreFP128.
	StoreExact = "exact"
	// StoreInterned stores complete states, but stores their common parts only once. It can need
	// less memory than StoreExact, but is slower.
	StoreInterned = "interned"
	// StoreFP64 keeps only a 64-bit fingerprint of each state in memory, and writes the states to a
	// file. A hash collision can make the search miss a state.
	StoreFP64 = "fp64"
	// StoreFP128 is like StoreFP64, but uses 128-bit fingerprints, which collide far less often.
	StoreFP128 = "fp128"
)

// These constants are the values of Options.Search.
const (
	// BreadthFirst visits the states level by level, and finds shortest counterexamples. It is the
	// default.
	BreadthFirst = "breadth-first"
	// DepthFirst expands the newest state first. It can find deep bugs sooner, but its
	// counterexamples can be long.
	DepthFirst = "depth-first"
	// Guided first expands the state with the highest heuristic score. The model's Promise function
	// computes that score, which estimates how close a state is to a violation. Without that
	// function, the score is the number of false conditions in the Parts of the undecided
	// properties.
	Guided = "guided"
)

// stores has the default first.
var stores = []Store{
	{Name: StoreExact, Doc: "stores complete states", Whole: true, Numbers: true, Files: true, Spills: true, Resumes: true,
		open: func(o store.RankedOptions, _ string) (*store.Ranked, error) { return store.NewRanked(o) }},
	{Name: StoreInterned, Doc: "saves memory by storing the common parts of states only once, but is slower", Whole: true, inParts: true,
		open: func(o store.RankedOptions, _ string) (*store.Ranked, error) { return store.NewInternedRanked(o) }},
	{Name: StoreFP64, Doc: "keeps states on disk and only their 64-bit hashes in memory, so a hash collision can hide a state", Files: true,
		open: func(o store.RankedOptions, dir string) (*store.Ranked, error) {
			return store.NewHashedRanked(o, 64, dir)
		}},
	{Name: StoreFP128, Doc: "does the same with 128-bit hashes", Files: true,
		open: func(o store.RankedOptions, dir string) (*store.Ranked, error) {
			return store.NewHashedRanked(o, 128, dir)
		}},
}

// searches has the default first.
var searches = []Search{
	{Name: BreadthFirst, Doc: "breadth-first; finds shortest traces", Shortest: true, Workers: true, Stores: true,
		Spills: true, Resumes: true},
	{Name: DepthFirst, Doc: "depth-first", frontier: frontier.NewStack},
	{Name: Guided, Doc: "starts with the states that seem closest to a violation", promising: true, frontier: frontier.NewPromising},
}

// seed is drawn for every set: no result depends on it, and nobody can choose
// states that collide.
func seed() uint64 { return rand.Uint64() }

// Stores lists the choices for Options.Store, with the default first.
func Stores() []Store { return slices.Clone(stores) }

// Searches lists the choices for Options.Search, with the default first.
func Searches() []Search { return slices.Clone(searches) }

// pick is the row of that name, or the first.
func pick[R any](rows []R, name string, of func(*R) string) *R {
	for i := range rows {
		if of(&rows[i]) == name || name == "" {
			return &rows[i]
		}
	}
	return nil
}

func storeNamed(name string) *Store {
	return pick(stores, name, func(s *Store) string { return s.Name })
}

func searchNamed(name string) *Search {
	return pick(searches, name, func(s *Search) string { return s.Name })
}

// named are the names of the rows that can do what is asked.
func storesThat(can func(*Store) bool) (names []string) {
	for i := range stores {
		if can(&stores[i]) {
			names = append(names, stores[i].Name)
		}
	}
	return names
}

func searchesThat(can func(*Search) bool) (names []string) {
	for i := range searches {
		if can(&searches[i]) {
			names = append(names, searches[i].Name)
		}
	}
	return names
}

// listed are names in a sentence.
func listed(names []string) string { return strings.Join(names, ", ") }
