package datadir

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"mc/internal/test/proptest"
)

// simLog is a replica with one record in each batch.
type simLog struct {
	epochs []int32 // by offset
	bases  []int64
}

func (l *simLog) end() int64 { return int64(len(l.epochs)) }

func (l *simLog) writeTo(c cluster, dir string, highWatermark int64) {
	var cache []string
	bounds := append(slices.Clone(l.bases), l.end())
	for i, base := range l.bases {
		data := []byte{}
		for o := base; o < bounds[i+1]; o++ {
			data = append(data, batch(o, o+1, l.epochs[o], fmt.Sprint(l.epochs[o]))...)
			if cache == nil || l.epochs[o] != l.epochs[o-1] {
				cache = append(cache, fmt.Sprint(l.epochs[o], o))
			}
		}
		c.write(dir, "t-0/"+name(base), data)
	}
	c.epochs(dir, cache...)
	c.set(dir, highWatermarkFile, highWatermark)
	c.write(dir, nodeIDFile, []byte("node.id="+dir))
}

// healthyHistory returns the files after each of some routine steps, and the final state.
func healthyHistory(t *rapid.T) (moments []cluster, p Partition) {
	p = state()
	p.Starts, p.Truncations = map[int32]int64{}, map[int32][]int64{}
	logs := map[int32]*simLog{}
	for _, id := range p.Replicas {
		logs[id] = &simLog{[]int32{0}, []int64{0}}
	}
	epoch, committed := int32(0), int64(1)
	for range 16 {
		id := rapid.Int32Range(1, 3).Draw(t, "broker")
		l, leader := logs[id], logs[p.Leader]
		switch rapid.SampledFrom([]string{"append", "roll", "elect", "commit", "retain"}).Draw(t, "step") {
		case "append":
			leader.epochs = append(leader.epochs, epoch)
		case "commit":
			all := append(leader.epochs, epoch)
			for _, o := range logs {
				o.epochs, committed = slices.Clone(all), int64(len(all))
			}
		case "roll":
			l.bases = slices.Compact(append(l.bases, l.end()))
		case "retain":
			if len(l.bases) > 1 && l.bases[1] < committed {
				l.bases, p.Starts[id] = l.bases[1:], l.bases[1]
			}
		case "elect":
			if leader.end() > l.end() {
				leader.epochs, p.Truncations[p.Leader] = leader.epochs[:l.end()], append(p.Truncations[p.Leader], l.end())
				leader.bases = slices.DeleteFunc(leader.bases, func(base int64) bool { return base > l.end() })
			}
			p.Leader, epoch = id, epoch+1
		}
		c := cluster{}
		for id, l := range logs {
			l.writeTo(c, fmt.Sprint(id), committed)
		}
		moments = append(moments, c)
	}
	return moments, p
}

// A running broker's files are listed at one moment, and each is read at a later one.
func TestCopiesOfHealthyCluster(t *testing.T) {
	proptest.CheckN(t, 100, func(t *rapid.T) {
		moments, p := healthyHistory(t)
		c, torn := cluster{}, false
		for _, id := range p.Replicas {
			dir, listed, last := fmt.Sprint(id), rapid.IntRange(0, len(moments)-1).Draw(t, "listed"), len(moments)-1
			if rapid.Bool().Draw(t, "stopped") {
				c.stop(dir)
				last = listed
			}
			for _, file := range slices.Sorted(maps.Keys(moments[listed])) {
				if !strings.HasPrefix(file, dir) {
					continue
				}
				if data, ok := moments[rapid.IntRange(listed, last).Draw(t, "read")][file]; ok {
					c[file] = data
				}
			}
			// A copy can mix the files from before and after a truncation, or miss every record.
			torn = torn || last > listed && p.Truncations[id] != nil ||
				!slices.ContainsFunc(slices.Collect(maps.Keys(c)), func(file string) bool { return strings.HasPrefix(file, dir+"/t-0/0") && len(c[file]) > 0 })
		}
		if got := c.check(t, p); strings.Contains(got, "lost") || strings.Contains(got, "risk") || strings.Contains(got, "unknown") && !torn {
			t.Fatalf("got %q for %+v", got, p)
		}
	})
}
