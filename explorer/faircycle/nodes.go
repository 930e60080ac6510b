package faircycle

// This file stores the nodes of a graph. A search creates millions of them, so their memory is reused.

import (
	"bytes"
	"hash/maphash"
)

type nodeSet struct {
	seed   maphash.Seed
	byHash map[uint64]*node
	all    []*node // the first len are in use
	len    int
}

func newNodeSet() nodeSet { return nodeSet{seed: maphash.MakeSeed(), byHash: map[uint64]*node{}} }

// add returns the node of a state.
func (set *nodeSet) add(state []byte) (n *node, isNew bool) {
	hash := maphash.Bytes(set.seed, state)
	first := set.byHash[hash]
	for n = first; n != nil; n = n.next {
		if bytes.Equal(n.state, state) {
			return n, false
		}
	}
	if set.len == len(set.all) {
		set.all = append(set.all, new(node))
	}
	n = set.all[set.len]
	set.len++
	*n = node{state: append(n.state[:0], state...), key: n.key[:0], edges: n.edges[:0], next: first}
	set.byHash[hash] = n
	return n, true
}

// clear invalidates every node.
func (set *nodeSet) clear() {
	clear(set.byHash)
	set.len = 0
}
