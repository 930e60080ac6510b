// Package lru tests the LRU cache of hashicorp/golang-lru against LRU.tla.
package lru

import (
	"fmt"
	"testing"

	"github.com/hashicorp/golang-lru/v2/simplelru"

	"mc/mctest"
	"mc/model/tla"
)

type entry struct {
	Key   string
	Value int
}

// state omits the variable size, which the cache does not reveal.
type state struct {
	Entries []entry
	Result  int
}

type adapter struct {
	cache  *simplelru.LRU[string, int]
	result int
}

func (a *adapter) apply(step mctest.Step) (err error) {
	key := func() string { return mctest.Arg[string](step, "key") }
	a.result = 0
	switch step.Action {
	case "init":
		a.cache, err = simplelru.NewLRU[string, int](mctest.Arg[int](step, "size"), nil)
	case "Add":
		if evicted := a.cache.Add(key(), mctest.Arg[int](step, "value")); evicted {
			a.result = 1
		}
	case "Get":
		a.result, _ = a.cache.Get(key())
	case "Peek":
		a.result, _ = a.cache.Peek(key())
	case "Remove":
		if a.cache.Remove(key()) {
			a.result = 1
		}
	case "RemoveOldest":
		_, a.result, _ = a.cache.RemoveOldest()
	case "Resize":
		a.result = a.cache.Resize(mctest.Arg[int](step, "n"))
	case "Purge":
		a.cache.Purge()
	default:
		err = fmt.Errorf("unknown action %s", step.Action)
	}
	return err
}

func (a *adapter) read() state {
	s, values := state{Result: a.result}, a.cache.Values()
	for i, key := range a.cache.Keys() {
		s.Entries = append(s.Entries, entry{key, values[i]})
	}
	return s
}

func TestLRU(t *testing.T) {
	spec, err := tla.Load("LRU.tla", tla.Options{})
	if err != nil {
		t.Fatal(err)
	}
	var a adapter
	mctest.DriveTLA(t, spec, a.apply, a.read, mctest.Refusals())
}
