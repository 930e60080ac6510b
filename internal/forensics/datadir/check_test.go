package datadir

import (
	"bytes"
	"fmt"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"mc/internal/test/proptest"
	"mc/internal/test/testtier"
)

// cluster holds files by name. A directory's name is its broker's id.
type cluster map[string][]byte

func name(base int64) string { return fmt.Sprintf("%020d.log", base) }

// healthy has three replicas of 30 committed records in three segments.
func healthy() cluster {
	c := cluster{}
	for _, dir := range []string{"1", "2", "3"} {
		c[dir+"/"+nodeIDFile] = []byte("node.id=" + dir)
		c[dir+"/t-0/"+epochFile] = []byte("0\n1\n1 0\n")
		c.set(dir, highWatermarkFile, 30)
		c.set(dir, cleanerFile, 0)
		for base := int64(0); base < 30; base += 10 {
			c.put(dir, base, batches(base, base+10, 1))
		}
	}
	return c
}

func state() Partition {
	return Partition{Topic: "t", Leader: 1, Replicas: []int32{1, 2, 3}, ISR: []int32{1, 2, 3}}
}

// write sets a file in each of the directories, or removes it if data is nil.
func (c cluster) write(dirs, file string, data []byte) {
	for _, dir := range dirs {
		if c[string(dir)+"/"+file] = data; data == nil {
			delete(c, string(dir)+"/"+file)
		}
	}
}

func (c cluster) put(dirs string, base int64, parts ...[]byte) {
	c.write(dirs, "t-0/"+name(base), slices.Concat(parts...))
}

func (c cluster) set(dirs, file string, offset int64) {
	c.write(dirs, file, fmt.Appendf(nil, "0\n1\nt 0 %d\n", offset))
}

// empty removes the segments of a healthy replica.
func (c cluster) empty(dirs string) { c.put(dirs, 0); c.put(dirs, 10); c.put(dirs, 20) }

func (c cluster) epochs(dirs string, entries ...string) {
	c.write(dirs, "t-0/"+epochFile, fmt.Appendf(nil, "0\n%d\n%s\n", len(entries), strings.Join(entries, "\n")))
}

func (c cluster) stop(dirs string) { c.write(dirs, shutdownFile, []byte{}) }

func (c cluster) check(t interface{ Fatal(...any) }, p Partition) string {
	var d Disks
	for file, data := range c { // in any order
		var err error
		if _, _, ok := IsSegment(file); ok {
			err = d.AddSegment(file, bytes.NewReader(data))
		} else if Describes(file) {
			d.AddText(file, data, nil)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	var list []string
	result := d.Check(p)
	for _, f := range result.Findings {
		text := fmt.Sprintf("%s b%d", [...]string{"lost", "risk", "unknown"}[f.Severity], f.Broker)
		if f.First <= f.Last {
			text += fmt.Sprintf(" %d-%d %v", f.First, f.Last, f.Holders)
		}
		list = append(list, text)
	}
	if list == nil && result.Behind != nil {
		return fmt.Sprint("tail ", result.Behind)
	}
	return strings.Join(list, "; ")
}

func TestCheck(t *testing.T) {
	type P = *Partition
	short, flipped := batches(20, 25, 1), patched(batches(10, 20, 1), 135, 0)
	for _, test := range []struct {
		name, want string
		change     func(cluster, P)
	}{
		{"healthy", "", func(cluster, P) {}},
		{"other segment boundaries", "", func(c cluster, _ P) { c.put("2", 0, batches(0, 20, 1)); c.put("2", 10) }},
		{"gap on a follower", "risk b2 10-19 [1 3]", func(c cluster, _ P) { c.put("2", 10) }},
		{"gap outside the ISR", "risk b2 10-19 [1 3]", func(c cluster, p P) { c.put("2", 10); p.ISR = []int32{1, 3} }},
		{"gap on the leader", "lost b1 10-19 [2 3]", func(c cluster, _ P) { c.put("1", 10) }},
		{"gap everywhere", "lost b1 10-19 []; lost b2 10-19 []; lost b3 10-19 []", func(c cluster, p P) { c.put("123", 10); p.Leader = -1 }},
		{"gap in a removed replica", "unknown b3 10-19 [1 2]", func(c cluster, p P) { c.put("3", 10); p.Replicas, p.ISR = []int32{1, 2}, []int32{1, 2} }},
		{"gap in an ISR member that an older assignment lacks", "risk b3 10-19 [1 2]", func(c cluster, p P) { c.put("3", 10); p.Replicas = []int32{1, 2} }},
		{"emptied segment", "risk b2 10-19 [1 3]", func(c cluster, _ P) { c["2/t-0/"+name(10)] = nil }},
		{"wrong CRC", "risk b2 11-11 [1 3]", func(c cluster, _ P) { c.put("2", 10, flipped) }},
		{"truncated older segment", "risk b2 11-19 [1 3]", func(c cluster, _ P) { c.put("2", 10, flipped[:100]) }},
		{"overlapping segments", "risk b2 10-11 []", func(c cluster, _ P) { c.put("2", 0, batches(0, 12, 1)) }},
		{"two copies of a segment", "unknown b1 10-19 []", func(c cluster, _ P) { c["1/t-0/"+name(10)+".gz"] = batches(10, 20, 1) }},
		{"text in place of a segment", "unknown b1", func(c cluster, _ P) { c.put("1", 10, bytes.Repeat([]byte("text "), 20)) }},
		{"one short message in an old format", "unknown b1", func(c cluster, _ P) { c.put("1", 10, patched(flipped[:40], 11, 28, 0, 0, 0, 0, 1)) }},
		{"same lower epoch on all replicas", "risk b1; risk b2; risk b3", func(c cluster, _ P) { c.put("123", 10, batches(10, 20, 0)) }},
		{"old format", "unknown b1", func(c cluster, _ P) { c.put("1", 10, patched(flipped, 16, 1)) }},

		{"torn uncommitted batch", "", func(c cluster, _ P) { c.put("1", 20, batches(20, 31, 1)[:750]) }},
		{"preallocated segment", "", func(c cluster, _ P) { c.put("1", 20, batches(20, 30, 1), make([]byte, 500)) }},
		{"preallocated earlier copy", "tail [2]", func(c cluster, p P) {
			p.Preallocated = true
			c.put("2", 20, short, make([]byte, 500))
			c.set("2", highWatermarkFile, 25)
		}},
		{"torn batch after a crash", "unknown b2 29-29 [1 3]", func(c cluster, p P) {
			c.put("2", 20, batches(20, 30, 1)[:690])
			p.ISR = []int32{1, 3}
		}},
		{"wrong length on a running follower", "unknown b2 21-29 [1 3]", func(c cluster, p P) {
			c.put("2", 20, patched(batches(20, 30, 1), 79, 1))
			p.ISR = []int32{1, 3}
		}},
		{"wrong length above the high watermark after a clean stop", "risk b2 21-29 [1 3]", func(c cluster, p P) {
			c.put("2", 20, patched(batches(20, 30, 1), 79, 1))
			c.set("2", highWatermarkFile, 21)
			c.stop("2")
			p.ISR = []int32{1, 3}
		}},
		{"removed last segment after a clean stop", "risk b2 20-29 [1 3]", func(c cluster, p P) { c.put("2", 20); c.stop("2"); p.ISR = []int32{1, 3} }},
		{"wrong last CRC after a clean stop", "risk b2 29-29 [1 3]", func(c cluster, p P) {
			c.put("2", 20, patched(batches(20, 30, 1), 695, 0))
			c.stop("2")
			p.ISR = []int32{1, 3}
		}},
		{"wrong CRC above the high watermark after a clean stop", "risk b2", func(c cluster, _ P) {
			c.put("123", 30, batches(30, 31, 1))
			c.put("2", 30, patched(batches(30, 31, 1), 65, 0))
			c.stop("2")
		}},
		{"wrong length after a clean stop", "risk b2 21-29 [1 3]", func(c cluster, p P) {
			c.put("2", 20, patched(batches(20, 30, 1), 79, 1))
			c.stop("2")
			p.ISR = []int32{1, 3}
		}},
		{"copy from a rolling restart", "tail [2]", func(c cluster, _ P) {
			c.put("2", 20, short)
			c.set("2", highWatermarkFile, 25)
			c.stop("2")
		}},
		{"short leader of an unknown ISR", "tail [1]", func(c cluster, p P) { c.put("1", 20, short); p.ISR = nil }},
		{"torn committed batch", "risk b2 29-29 [1 3]", func(c cluster, _ P) { c.put("2", 20, batches(20, 30, 1)[:690]); c.stop("2") }},
		{"short stopped ISR member", "risk b2 25-29 [1 3]", func(c cluster, _ P) { c.put("2", 20, short); c.stop("2") }},
		{"short ELR member", "risk b2 25-29 [1 3]", func(c cluster, p P) { c.put("2", 20, short); p.ISR, p.ELR = []int32{1}, []int32{2} }},
		{"lagging follower", "tail [2]", func(c cluster, p P) { c.put("2", 20, short); c.set("2", highWatermarkFile, 25); p.ISR = []int32{1, 3} }},
		{"short earlier copy", "tail [2]", func(c cluster, _ P) {
			c.put("2", 20, short)
			c.set("2", highWatermarkFile, 25)
		}},
		{"below its own high watermark", "tail [2]", func(c cluster, _ P) { c.put("2", 20, short) }},
		{"all short and stopped", "lost b1 25-29 []; lost b2 25-29 []; lost b3 25-29 []", func(c cluster, p P) { c.put("123", 20, short); c.stop("123"); p.Leader, p.ISR = -1, nil }},
		{"all short after a crash", "unknown b1 25-29 []; unknown b2 25-29 []; unknown b3 25-29 []", func(c cluster, p P) { c.put("123", 20, short); p.Leader, p.ISR = -1, nil }},

		{"uncommitted tail that a producer sent again", "", func(c cluster, p P) {
			c.put("13", 20, short, batches(25, 30, 2))
			c.set("2", highWatermarkFile, 25)
			p.ISR = []int32{1, 3}
		}},
		{"divergent uncommitted tail", "", func(c cluster, p P) {
			c.put("13", 20, short, batch(25, 30, 2, "new"))
			c.set("2", highWatermarkFile, 25)
			p.ISR = []int32{1, 3}
		}},
		{"uncommitted tail that a producer partly sent again", "", func(c cluster, p P) {
			c.put("13", 20, short, batches(25, 26, 2), batch(26, 30, 2, "new"))
			c.set("2", highWatermarkFile, 25)
			p.ISR = []int32{1, 3}
		}},
		{"uncommitted tail beside a compacted log", "", func(c cluster, p P) {
			c.put("13", 20, short, batch(25, 26, 2, "new"), batch(28, 30, 2, "new"))
			c.put("13", 30, batches(30, 31, 2))
			c.set("13", cleanerFile, 30)
			c.set("2", highWatermarkFile, 25)
			p.ISR = []int32{1, 3}
		}},
		{"divergent ISR member", "unknown b2 25-29 [1 3]", func(c cluster, _ P) {
			c.put("13", 20, short, batch(25, 30, 2, "new"))
			c.set("2", highWatermarkFile, 25)
		}},
		{"other records in the same epoch", "lost b1 25-29 [2]; risk b2 25-29 [1 3]; risk b3 25-29 [2]", func(c cluster, _ P) { c.put("2", 20, short, batch(25, 30, 1, "other")) }},
		{"other tail in the same epoch", "risk b1 30-30 [2]; risk b2 30-30 [1]", func(c cluster, _ P) {
			c.put("1", 30, batch(30, 31, 1, "one"))
			c.put("2", 30, batch(30, 31, 1, "other"))
		}},
		{"batches of another partition", "lost b1 20-29 [2]; risk b2 20-29 [1 3]; risk b3 20-29 [2]", func(c cluster, _ P) { c.put("2", 20, batch(20, 33, 1, "")); c.put("13", 20, batch(20, 30, 1, "")) }},
		{"exchanged segments", "risk b2 20-29 []; risk b2 10-19 [1 3]; risk b2 20-29 [1 3]", func(c cluster, _ P) { c.put("2", 10, batches(20, 30, 1)); c.put("2", 20, batches(10, 20, 1)) }},
		{"gap after many elections", "risk b2 230-230 [1 3]", func(c cluster, _ P) {
			var elections []byte
			for o := int64(30); o < 229; o++ {
				elections = append(elections, batches(o, o+1, int32(o))...)
			}
			c.put("13", 30, elections, batches(229, 240, 300))
			c.put("2", 30, elections, batches(229, 230, 300), batches(231, 240, 300))
		}},
		{"changed epoch", "risk b1 29-29 [2]; risk b2 29-29 [1 3]; risk b3 29-29 [2]", func(c cluster, _ P) { c.put("2", 20, batches(20, 29, 1), batches(29, 30, 5)) }},

		{"retention", "", func(c cluster, _ P) { c.put("2", 0); c["2/t-0/"+epochFile] = []byte("0\n1\n1 10\n") }},
		{"tiered storage", "", func(c cluster, p P) { c.put("2", 0); p.Tiered = true }},
		{"deleted records", "", func(c cluster, _ P) { c.put("2", 10); c.set("1", logStartFile, 22) }},
		{"wrong CRC in deleted records", "risk b1", func(c cluster, _ P) { c.put("1", 10, flipped); c.set("1", logStartFile, 15) }},
		{"retention during the copy", "unknown b1 10-19 [2 3]", func(c cluster, _ P) { c.put("1", 10); c["1/t-0/"+epochFile] = []byte("0\n1\n1 20\n") }},
		{"log start offset beyond the log", "lost b1 10-19 [2 3]", func(c cluster, _ P) { c.put("1", 10); c.set("3", logStartFile, 500) }},
		{"cleaner checkpoint beyond the log", "unknown b2 10-19 [1 3]", func(c cluster, _ P) { c.put("2", 10); c.set("2", cleanerFile, 500) }},
		{"removed oldest segment", "unknown b2 0-9 [1 3]", func(c cluster, _ P) { c.put("2", 0) }},
		{"gap before a rebuilt epoch cache", "risk b2 10-19 [1 3]", func(c cluster, _ P) { c.put("2", 10); c["2/t-0/"+epochFile] = []byte("0\n1\n1 25\n") }},
		{"compaction", "", func(c cluster, _ P) { c.put("1", 0, batches(19, 20, 1)); c.put("1", 10); c.set("1", cleanerFile, 20) }},
		{"compaction in progress", "", func(c cluster, p P) { c.put("1", 0, batches(8, 10, 1)); p.Compacted = true }},
		{"removed compacted segment", "unknown b2 10-19 [1]", func(c cluster, _ P) { c.put("2", 10); c.set("123", cleanerFile, 20) }},
		{"compaction without its checkpoint", "unknown b1 0-7 [2 3]", func(c cluster, _ P) { c.put("1", 0, batches(8, 10, 1)); c.write("1", cleanerFile, nil) }},
		{"removed last compacted segment", "unknown b2 10-19 []", func(c cluster, _ P) { c.put("2", 10); c.set("2", cleanerFile, 20) }},
		{"removed segment of the most compacted replica", "unknown b2 10-19 [1]", func(c cluster, _ P) {
			c.put("2", 10)
			c.set("13", cleanerFile, 20)
			c.set("2", cleanerFile, 29)
		}},
		{"segment that further compaction explains", "", func(c cluster, _ P) {
			c.put("2", 10)
			c.set("13", cleanerFile, 20)
			c.set("2", cleanerFile, 30)
		}},
		{"segment that further compaction would explain, had it removed nothing else", "unknown b2 0-19 [1]", func(c cluster, _ P) {
			c.put("2", 0, batches(5, 10, 1))
			c.put("2", 10)
			c.set("13", cleanerFile, 20)
			c.set("2", cleanerFile, 30)
		}},
		{"removed compacted segment inside a longer run", "unknown b2 10-19 [1]", func(c cluster, _ P) {
			c.put("13", 0, batches(0, 5000, 1))
			c.put("123", 10)
			c.put("13", 20)
			c.put("2", 20, batches(20, 5000, 1))
			c.set("123", cleanerFile, 30)
		}},
		{"removed segment that the cleaner has merged since", "unknown b2 5-14 [1]", func(c cluster, _ P) {
			c.put("2", 0, batches(0, 5, 1), batches(15, 20, 1))
			c.put("2", 10)
			c.set("123", cleanerFile, 20)
		}},
		{"removed segment with a delete horizon", "unknown b2 10-19 [1]", func(c cluster, _ P) {
			c.put("13", 10, rewritten(batch(10, 20, 1, "x"), 0x40, 10))
			c.put("2", 10)
			c.set("2", cleanerFile, 21)
			c.set("13", cleanerFile, 20)
		}},
		{"tombstone that has expired on one replica", "", func(c cluster, _ P) {
			c.put("13", 0, batches(0, 5, 1), rewritten(batches(5, 6, 1), 0x40, 1), batches(6, 10, 1))
			c.put("2", 0, batches(0, 5, 1), batches(6, 10, 1))
			c.set("123", cleanerFile, 20)
		}},
		{"other records after compaction", "unknown b1 19-19 [2]; unknown b2 19-19 [1 3]; unknown b3 19-19 [2]", func(c cluster, _ P) {
			c.put("2", 10, batches(10, 19, 1), batch(19, 20, 1, "other"))
			c.set("123", cleanerFile, 20)
		}},
		{"batch that each cleaner has rewritten", "", func(c cluster, _ P) {
			c.put("13", 0, rewritten(batch(0, 10, 1, "one"), 0, 4))
			c.put("2", 0, rewritten(batch(0, 10, 1, "other"), 0, 4))
			c.put("13", 10, batch(10, 20, 1, "tombstone"))
			c.put("2", 10, rewritten(batch(10, 20, 1, "tombstone"), 0x40, 10))
			c.set("123", cleanerFile, 20)
		}},
		{"wrong CRC after compaction", "risk b2 11-11 [1 3]", func(c cluster, _ P) { c.put("2", 10, flipped); c.set("123", cleanerFile, 20) }},

		{"zeroed tail without preallocation", "unknown b2 25-29 [1 3]", func(c cluster, _ P) { c.put("2", 20, short, make([]byte, 350)) }},
		{"writer that overtook the copy of a preallocated segment", "unknown b1", func(c cluster, p P) {
			c.put("1", 20, short, make([]byte, 70), batches(26, 30, 1))
			p.Preallocated = true
		}},
		{"short ISR member without a leader", "risk b2 25-29 [1 3]", func(c cluster, p P) { c.put("2", 20, short); p.Leader = -1 }},
		{"ISR member that truncated inside an epoch", "risk b2 25-29 [1 3]", func(c cluster, p P) { c.put("2", 20, short); p.Truncations = map[int32][]int64{2: {25}} }},
		{"short last copy of a rolling restart", "risk b3 25-29 []", func(c cluster, _ P) { c.put("123", 20, short); c.set("12", highWatermarkFile, 25); c.stop("123") }},
		{"wrong CRC beyond the earlier copies", "risk b3 11-11 []", func(c cluster, _ P) { c.put("12", 10); c.put("12", 20); c.put("3", 10, flipped) }},
		{"divergent tail that was truncated after the copy", "", func(c cluster, p P) {
			c.put("13", 20, short, batch(25, 30, 2, "new"))
			p.Truncations = map[int32][]int64{2: {25}}
		}},
		{"divergent ISR member without a leader", "risk b2 25-29 [1 3]", func(c cluster, p P) {
			c.put("13", 20, short, batch(25, 30, 2, "new"))
			c.set("2", highWatermarkFile, 25)
			p.Leader = -1
		}},
		{"truncation during the copy", "unknown b1 15-19 [2 3]", func(c cluster, p P) { c.put("1", 10, batches(10, 15, 1)); p.Truncations = map[int32][]int64{1: {15}} }},
		{"tail that all replicas truncated", "tail [2]", func(c cluster, p P) {
			c.put("2", 20, short)
			p.Truncations = map[int32][]int64{1: {25}, 2: {25}, 3: {25}}
		}},
		{"logged retention during the copy", "", func(c cluster, p P) { c.put("1", 10); p.Starts = map[int32]int64{1: 20} }},
		{"retention that only another broker logged", "unknown b1 10-19 [2 3]", func(c cluster, p P) { c.put("1", 10); p.Starts = map[int32]int64{2: 20} }},
		{"retention after the end of the logs", "unknown b1 10-19 [2 3]", func(c cluster, p P) { c.put("1", 10); p.Starts = map[int32]int64{1: 5} }},
		{"gap beyond the cleaner checkpoint after a clean stop", "unknown b1 0-7 [2 3]", func(c cluster, p P) { c.put("1", 0, batches(8, 10, 1)); c.stop("1"); p.Compacted = true }},
		{"records that only a stale replica keeps", "unknown b1 0-0 [3]; unknown b2 0-0 [3]", func(c cluster, p P) {
			c.put("12", 0, batches(1, 10, 1))
			c.set("123", cleanerFile, 20)
		}},
		{"removed segment among stale replicas", "unknown b2 10-19 [1]", func(c cluster, p P) {
			c.put("2", 10)
			c.set("13", cleanerFile, 20)
			c.set("2", cleanerFile, 21)
		}},
		{"no epoch cache", "unknown b2", func(c cluster, _ P) { c.write("2", "t-0/"+epochFile, nil) }},
		{"wrong epoch cache before a deletion", "unknown b2", func(c cluster, p P) { c.epochs("2", "4 0"); p.Starts = map[int32]int64{2: 40} }},
		{"wrong CRC in a segment that was deleted since", "unknown b1", func(c cluster, p P) { c.put("1", 10, flipped); p.Starts = map[int32]int64{1: 20} }},
		{"empty epoch cache", "unknown b2", func(c cluster, _ P) { c.epochs("2") }},
		{"zeroed epoch cache", "unknown b2", func(c cluster, _ P) { c.write("2", "t-0/"+epochFile, make([]byte, 8)) }},
		{"unordered epoch cache", "unknown b2", func(c cluster, _ P) { c.epochs("2", "1 0", "0 30") }},
		{"higher epoch in the cache", "unknown b2", func(c cluster, _ P) { c.epochs("2", "1 0", "2 15") }},
		{"lower epoch in the cache after a clean stop", "risk b2", func(c cluster, _ P) { c.epochs("2", "0 0"); c.stop("2") }},
		{"late epoch cache after a clean stop", "unknown b2", func(c cluster, _ P) { c.epochs("2", "1 5"); c.stop("2") }},
		{"epoch without records", "", func(c cluster, _ P) { c.epochs("2", "1 0", "2 30"); c.stop("2") }},
		{"logged epoch without records", "", func(c cluster, p P) { c.epochs("2", "1 0", "2 30"); p.NextEpoch = 3 }},
		{"epoch that only the batches show", "", func(_ cluster, p P) { p.NextEpoch = 1 }},
		{"batch of an epoch that never existed", "unknown b2", func(c cluster, p P) { c.put("2", 30, batches(30, 31, 9)); p.NextEpoch = 2 }},
		{"epoch that never existed", "unknown b2", func(c cluster, p P) { c.epochs("2", "1 0", "2 30"); p.NextEpoch = 2 }},
		{"epoch beyond the log after a clean stop", "unknown b2", func(c cluster, _ P) { c.epochs("2", "1 0", "2 31"); c.stop("2") }},
		{"late epoch cache", "unknown b1", func(c cluster, _ P) { c.epochs("1", "1 999") }},
		{"late epoch cache after a logged deletion", "", func(c cluster, p P) { c.epochs("1", "1 10"); p.Starts = map[int32]int64{1: 10} }},
		{"retention after two copied segments", "unknown b1 10-19 [2 3]", func(c cluster, p P) {
			c.put("1", 0, batches(0, 5, 1))
			c.put("1", 5, batches(5, 10, 1))
			c.put("1", 10)
			p.Starts = map[int32]int64{1: 2}
		}},
		{"gap after retention and a clean stop", "risk b2 10-19 [1 3]", func(c cluster, p P) { c.put("2", 10); c.stop("2"); p.Starts = map[int32]int64{2: 2} }},
		{"removed segment that only others have compacted", "unknown b2 10-19 [1 3]", func(c cluster, _ P) { c.put("123", 10); c.set("13", cleanerFile, 30) }},
		{"follower that fetched a compacted log", "", func(c cluster, _ P) { c.put("123", 10, batches(19, 20, 1)); c.set("13", cleanerFile, 20); c.stop("2") }},
		{"empty leader", "unknown b1 0-29 [2 3]", func(c cluster, _ P) { c.empty("1"); c.write("1", "t-0/"+name(0), []byte{}) }},
		{"only an empty segment after retention", "unknown b2 20-29 [1 3]", func(c cluster, p P) {
			c.empty("2")
			c.write("2", "t-0/"+name(20), []byte{})
			p.Starts = map[int32]int64{2: 20}
		}},
		{"all empty", "unknown b1 0-29 []; unknown b2 0-29 []; unknown b3 0-29 []", func(c cluster, _ P) { c.empty("123"); c.write("123", "t-0/"+name(0), []byte{}) }},
		{"all below their recovery points", "unknown b1 20-29 []; unknown b2 20-29 []; unknown b3 20-29 []", func(c cluster, _ P) { c.put("123", 20); c.set("123", recoveryFile, 25) }},
		{"empty replica beside logs below their recovery points", "unknown b1 20-29 []; unknown b2 20-29 []", func(c cluster, _ P) {
			c.put("12", 20)
			c.set("12", recoveryFile, 25)
			c.empty("3")
			c.write("3", "t-0/"+name(0), []byte{})
			c.set("3", highWatermarkFile, 0)
		}},
		{"all copied before their high watermarks", "tail [1 2 3]", func(c cluster, _ P) { c.put("123", 20, short); c.set("123", recoveryFile, 20) }},
		{"below its recovery point after a clean stop", "unknown b2 30-34 []", func(c cluster, _ P) { c.set("2", recoveryFile, 35); c.stop("2") }},
		{"at its recovery point after a clean stop", "", func(c cluster, _ P) { c.set("2", recoveryFile, 30); c.stop("2") }},
		{"removed segment after the local log start", "unknown b2 10-19 [1 3]", func(c cluster, p P) {
			c.put("2", 0)
			c.put("2", 10)
			p.Tiered, p.Starts = true, map[int32]int64{2: 10}
		}},
		{"logged local retention", "", func(c cluster, p P) { c.put("2", 0); p.Tiered, p.Starts = true, map[int32]int64{2: 10} }},
		{"first retention that passed the gap", "unknown b1 10-19 [2 3]", func(c cluster, _ P) { c.put("123", 30, batches(30, 31, 1)); c.put("1", 10); c.epochs("1", "1 30") }},
		{"same gap inside a segment of all replicas", "unknown b1 10-14 []; unknown b2 10-14 []; unknown b3 10-14 []", func(c cluster, _ P) { c.put("123", 10, batches(15, 20, 1)) }},
		{"zeroed recovery points", "unknown b2", func(c cluster, _ P) { c.write("2", recoveryFile, make([]byte, 8)) }},
		{"zeroed cleaner checkpoint", "unknown b2", func(c cluster, _ P) { c.write("2", cleanerFile, make([]byte, 8)) }},
		{"zeroed topic ID", "unknown b2", func(c cluster, _ P) { c.write("2", "t-0/"+topicIDFile, make([]byte, 8)) }},

		{"missing replica", "unknown b2", func(c cluster, _ P) { c.put("2", 0); c.put("2", 10); c.put("2", 20) }},
		{"missing ISR member that an older assignment lacks", "unknown b2", func(c cluster, p P) { c.empty("2"); p.Replicas = []int32{1, 3} }},
		{"no segment outside the ISR", "unknown b2", func(c cluster, p P) { c.empty("2"); p.ISR = []int32{1, 3} }},
		{"no segment and no broker id", "unknown b-2", func(c cluster, _ P) { c.empty("2"); c.write("2", nodeIDFile, nil) }},
		{"no segment and no records", "", func(c cluster, p P) { c.empty("2"); c.set("2", highWatermarkFile, 0); p.ISR = []int32{1, 3} }},
		{"no segment in a removed replica", "", func(c cluster, p P) { c.empty("3"); p.Replicas, p.ISR = []int32{1, 2}, []int32{1, 2} }},
		{"replica that moved to another directory", "", func(c cluster, _ P) { c["4/"+nodeIDFile] = c["2/"+nodeIDFile]; c.set("4", highWatermarkFile, 20) }},
		{"second folder without a segment", "unknown b2", func(c cluster, _ P) {
			c["4/"+nodeIDFile], c["4/t-0/"+epochFile] = c["2/"+nodeIDFile], c["2/t-0/"+epochFile]
			c.set("4", highWatermarkFile, 40)
		}},
		{"gap in a deleted topic", "", func(c cluster, p P) { c.put("2", 10); p.TopicID, p.Deleted = "AgKreX97TUi89FkbmolNGA", true }},
		{"successor of a deleted topic", "unknown b-2", func(c cluster, p P) {
			c.write("123", "t-0/"+topicIDFile, []byte("topic_id: LgKreX97TUi89FkbmolNGA"))
			p.TopicID, p.Deleted = "AgKreX97TUi89FkbmolNGA", true
		}},
		{"earlier topic", "unknown b2", func(c cluster, p P) {
			c["2/t-0/"+topicIDFile], p.TopicID = []byte("topic_id: LgKreX97TUi89FkbmolNGA"), "AgKreX97TUi89FkbmolNGA"
		}},
		{"two topics and no current id", "unknown b-2", func(c cluster, _ P) {
			c.write("13", "t-0/"+topicIDFile, []byte("topic_id: LgKreX97TUi89FkbmolNGA"))
			c.write("2", "t-0/"+topicIDFile, []byte("topic_id: AgKreX97TUi89FkbmolNGA"))
			c.put("2", 0, batch(0, 10, 1, "old"))
		}},
		{"deleted folder", "", func(c cluster, _ P) { c["2/t-0.c2a129f7-delete/"+name(10)] = flipped }},
		{"future and stray folders", "", func(c cluster, _ P) {
			c["2/t-0.c2a129f7-future/"+name(0)], c["2/t-0.c2a129f7-stray/"+name(10)] = three, flipped
		}},
		{"no checkpoint", "unknown b2", func(c cluster, _ P) { c.write("2", highWatermarkFile, nil) }},
		{"empty checkpoint", "unknown b2", func(c cluster, _ P) { c.write("2", highWatermarkFile, []byte{}) }},
		{"no broker id", "unknown b-2", func(c cluster, _ P) { c.write("2", nodeIDFile, nil) }},
	} {
		c, p := healthy(), state()
		test.change(c, &p)
		if got := c.check(t, p); got != test.want {
			t.Errorf("%s: got %q, want %q", test.name, got, test.want)
		}
	}
}

// The base offset and the leader epoch are outside the CRC.
func TestEveryChangedBitIsFound(t *testing.T) {
	testtier.Long(t)
	for _, base := range []int64{10, 20} {
		for bit := range 62 * 8 {
			c, data := healthy(), batches(base, base+10, 1)
			data[9*70+bit/8] ^= 1 << (bit % 8)
			if c.put("2", base, data); !strings.Contains(c.check(t, state()), "b2") {
				t.Errorf("no finding for bit %d of the last batch of segment %d", bit, base)
			}
		}
	}
}

// Summaries must give the same answer as a comparison of all batches, wherever the segments begin.
func TestComparisonOfLongLogs(t *testing.T) {
	proptest.CheckN(t, 40, func(t *rapid.T) {
		sizes := rapid.SliceOfN(rapid.Int64Range(1, 40), 300, 600).Draw(t, "sizes")
		changed := rapid.IntRange(-100, len(sizes)-1).Draw(t, "changed")
		var runs [2][]run
		var want span
		for r := range runs {
			var data []byte
			var base, end int64
			every := rapid.IntRange(20, 700).Draw(t, "batches in a segment")
			for i, n := range sizes {
				payload := "same"
				if r == 1 && i == changed {
					payload, want = "other", span{end, end + n}
				}
				data, end = append(data, batch(end, end+n, int32(i/250), payload)...), end+n
				if (i+1)%every == 0 || i == len(sizes)-1 {
					s := segment{span: span{base, base}}
					if err := s.read(bytes.NewReader(data)); err != nil {
						t.Fatal(err)
					}
					runs[r], data, base = append(runs[r], s.runs...), nil, end
				}
			}
		}
		got, relabeled, _, skipped := compare(runs[0], runs[1], rapid.SampledFrom([]int64{0, 1 << 30}).Draw(t, "cleaner checkpoint"))
		if _, missed := got.split(want); missed != nil || skipped || relabeled != nil || want.empty() != (got == nil) || got != nil && got[0].end-got[0].base > 600 {
			t.Fatalf("got %v and %v, want %v", got, relabeled, want)
		}
	})
}

func runsOf(t *testing.T, data ...[]byte) []run {
	var s segment
	if err := s.read(bytes.NewReader(slices.Concat(data...))); err != nil {
		t.Fatal(err)
	}
	return s.runs
}

// One cleaner has removed a batch from every run, so that no two sums are comparable.
func TestComparisonAfterUnequalCompaction(t *testing.T) {
	for payload, want := range map[string]bool{"some data": false, "other": true} {
		var thinned []byte
		for o := int64(0); o < 1000; o++ {
			if o%8 != 3 {
				thinned = append(thinned, batch(o, o+1, 1, payload)...)
			}
		}
		if got, _, _, _ := compare(runsOf(t, batches(0, 1000, 1)), runsOf(t, thinned), 1000); (got != nil) != want {
			t.Errorf("%s: got the differences %v", payload, got)
		}
	}
}

func TestSkippedComparisonIsReported(t *testing.T) {
	diverged := runsOf(t, batches(0, 999, 1), batch(999, 1000, 1, "other"))
	if got, _, _, skipped := compare(runsOf(t, batches(0, 1001, 1)), diverged, 0); got == nil && !skipped {
		t.Error("compare reported neither the difference nor that it skipped the last run")
	}
}
