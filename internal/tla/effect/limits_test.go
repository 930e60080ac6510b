package effect

import (
	"bytes"
	"compress/gzip"
	"fmt"
	"runtime"
	"slices"
	"strings"
	"testing"

	"mc/internal/test/testtier"
	"mc/internal/tla/value"
)

// A bulkCall applies an operator that needs far more than memoryLimit bytes.
type bulkCall struct {
	name    string
	prepare func(r rig) (args []any)
}

const memoryLimit = 2 << 20

func bulkCalls() []bulkCall {
	var entries, rows strings.Builder
	for i := range 200_000 {
		fmt.Fprintf(&entries, "{\"n\": %d, \"text\": \"entry %[1]d of the log\"}\n", i)
		fmt.Fprintf(&rows, "%d,row %[1]d of the table\n", i)
	}
	long := strings.Repeat("x", 12<<20)
	binary := "\x03\x00\x00\x00\x00\x00\x00\x00\x00\x00\xc0\x00\x00" + long
	var packed bytes.Buffer
	w, _ := gzip.NewWriterLevel(&packed, gzip.BestSpeed)
	fmt.Fprint(w, binary)
	w.Close()
	file := func(text string, args ...any) func(rig) []any {
		return func(r rig) []any { r.put("data", text); return args }
	}
	tree := func(r rig) (v val) { // It has 2^40 leaves.
		v = r.value("leaf")
		for range 40 {
			v = r.value([]any{v, v})
		}
		return v
	}
	wide := func(r rig) val { return r.value(slices.Repeat([]any{r.value(long[:1<<16])}, 1000)) }
	return []bulkCall{
		{ReadLog, file(entries.String(), "data")},
		{ReadLog, file(`"`+long+`"`, "data")},
		{"Json!JsonDeserialize", file("["+strings.ReplaceAll(entries.String(), "\n", ",")+"0]", "data")},
		{"CSV!CSVRead", file(rows.String(), []any{"n", "text"}, ",", "data")},
		{"CSV!CSVRecords", file(long, "data")},
		{"IOUtils!IODeserialize", file(binary, "data", false)},
		{"IOUtils!IODeserialize", file(packed.String(), "data", true)},
		{"IOUtils!Deserialize", func(r rig) []any { return file(long, "data", r.options("TXT"))(r) }},
		{"Json!ToJson", func(r rig) []any { return []any{tree(r)} }},
		{"Json!ToJsonArray", func(r rig) []any { return []any{tree(r)} }},
		{jsonObjectOfTuple, func(r rig) []any { return []any{tree(r)} }},
		{"Json!JsonSerialize", func(r rig) []any { return []any{"out", tree(r)} }},
		{"Json!ndJsonSerialize", func(r rig) []any { return []any{"out", tree(r)} }},
		{"IOUtils!Serialize", func(r rig) []any { return []any{tree(r), "out", r.options("NDJSON")} }},
		{"IOUtils!IOSerialize", func(r rig) []any { return []any{tree(r), "out", true} }},
		{"CSV!CSVWrite", func(r rig) []any { return []any{"%s", wide(r), "out"} }},
		{"CSV!CSVWrite", func(r rig) []any { return []any{strings.Repeat("%1$9999s", 5000), []any{1}, "out"} }},
		{"CSV!CSVWriteRecord", func(r rig) []any { return []any{r.h.Intern(Record(r.h, "a", tree(r))), ",", true, "out"} }},
		{"IOUtils!IOExec", func(r rig) []any { return []any{wide(r)} }},
	}
}

func TestLimits(t *testing.T) {
	testtier.Long(t)
	for _, c := range bulkCalls() {
		t.Run(c.name+" memory", func(t *testing.T) {
			r := newRig(t, Options{AllowWrite: true})
			args := c.prepare(r)
			r.h.Table().SetLimit(r.h.Table().Bytes() + memoryLimit)
			var before, after runtime.MemStats
			runtime.ReadMemStats(&before)
			_, err := r.apply(c.name, args...)
			runtime.ReadMemStats(&after)
			// The total includes short-lived garbage.
			if total := after.TotalAlloc - before.TotalAlloc; classOf(err) != value.Memory || total > 8*memoryLimit {
				t.Errorf("got the error %.200v after allocating %d bytes", err, total)
			}
			if r.h.Borrowed() != 0 || content("out") != "absent" {
				t.Errorf("%d bytes are still borrowed, or a file was written", r.h.Borrowed())
			}
		})
		t.Run(c.name+" cancellation", func(t *testing.T) {
			r := newRig(t, Options{AllowWrite: true})
			args, checks := c.prepare(r), 0
			r.h.Poll = func(work int64) {
				if work == 0 {
					checks++
				}
				if checks == 20 {
					panic("cancelled")
				}
			}
			defer func() {
				if cause := recover(); cause != "cancelled" {
					t.Errorf("the operator ended with %v after %d checks for cancellation", cause, checks)
				}
			}()
			_, _ = r.apply(c.name, args...) // It must panic.
		})
	}
}

// A file that is larger than the memory limit is no obstacle if its value is small.
func TestLinesAreStreamed(t *testing.T) {
	r := newRig(t, Options{})
	r.put("data", strings.Repeat(`"`+strings.Repeat("x", 1000)+"\"\n", 5000))
	r.h.Table().SetLimit(memoryLimit)
	if v, err := r.apply(ReadLog, "data"); err != nil || len(r.h.Items(v)) != 5000 {
		t.Errorf("got the error %v, or the wrong number of entries", err)
	}
	if got := r.text("CSV!CSVRecords", "data"); got != "5000" {
		t.Errorf("CSVRecords gives %s", got)
	}
}
