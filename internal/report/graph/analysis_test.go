package graph

import (
	"reflect"
	"testing"
)

func TestAnalysis(t *testing.T) {
	g := &Graph{
		Nodes: []Node{
			{Initial: true}, {}, {Broken: []string{"safe"}},
			{Broken: []string{"safe"}, Beyond: 1}, {Reached: []string{"done"}, Outside: 1}, {Broken: []string{"unreachable"}},
		},
		Edges: []Edge{{From: 0, To: 1}, {From: 0, To: 3}, {From: 0, To: 4}, {From: 1, To: 2},
			{From: 2, To: 1, Broken: []string{"rises"}}, {From: 5, To: 0, Broken: []string{"rises"}}},
	}
	a := g.analyze()
	want := []shortestPath{{"safe", false, []int{0, 3}}, {"done", true, []int{0, 4}}, {"rises", false, []int{0, 1, 2, 1}}}
	if !reflect.DeepEqual(a.paths, want) {
		t.Errorf("the paths are %v, want %v", a.paths, want)
	}
	for i, c := range a.component {
		if inCycle := i == 1 || i == 2; a.terminal[c] != inCycle || (c == a.component[1]) != inCycle {
			t.Errorf("state %d is in component %d, with terminal = %v", i, c, a.terminal[c])
		}
	}
}
