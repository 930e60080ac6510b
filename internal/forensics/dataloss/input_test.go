package dataloss

import (
	"bytes"
	"context"
	"maps"
	"path"
	"reflect"
	"slices"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"mc/internal/forensics/kafkalog"
	"mc/internal/forensics/logbundle"
)

func TestMissingEvidence(t *testing.T) {
	for pattern, want := range map[string]string{
		"k3/*":                  "no INFO lines from broker 3",
		"k2/server*":            "only the state changes of broker 2",
		"*/state*":              "do not show the partition's leader",
		"k3/state-change.log.1": "broker 3 do not show its offsets",
		"k3/*.2":                "broker 3 do not show its offsets",
		"*/*.1":                 "epochs are missing",
	} {
		c := newCluster(style{}).run(replicated + "move2 rotate move3 move1 rotate move2")
		maps.DeleteFunc(c.files, func(name string, _ *fstest.MapFile) bool {
			ok, _ := path.Match(pattern, name)
			return ok
		})
		_, p := c.analyze(t)
		if p.Verdict != Unknown || !slices.ContainsFunc(p.Gaps, func(g Gap) bool { return strings.Contains(g.Reason, want) && g.Collect != "" }) {
			t.Errorf("without %s: got %s %v, want %q", pattern, p.Verdict, p.Gaps, want)
		}
	}
}

func TestOtherFiles(t *testing.T) {
	for content, want := range map[string]Verdict{
		"t-0 had an unclean election, and broker 1 truncated to offset 5\n":                          NoLossSeen,
		"\x1f\x8b\x08\x00\x00\x00\x00\x00\x00\x03\x4b":                                               Unknown,
		"?? [UnifiedLog partition=t-0, dir=/d] Truncating to offset 0\n":                             Unknown,
		"[2026-03-01 23:59:59,000] INFO [UnifiedLog partition=t-0, dir=/d] Truncating to offset 0\n": Unknown,
	} {
		c := newCluster(style{}).run(replicated)
		c.files["other"] = &fstest.MapFile{Data: []byte(content)}
		if _, p := c.analyze(t); p.Verdict != want {
			t.Errorf("%q: got %s %v, want %s", content, p.Verdict, p.Gaps, want)
		}
	}
}

func TestCheckpointOfAbsentBroker(t *testing.T) {
	c := newCluster(style{}).run(behind + "crash2 crash1 start3 unclean3")
	c.files["disk/meta.properties"] = &fstest.MapFile{Data: []byte("node.id=1\n")}
	c.files["disk/replication-offset-checkpoint"] = &fstest.MapFile{Data: []byte("0\r\n1\r\nt 0 3\r\n")}
	if _, p := c.analyze(t); summary(p) != "unknown 1-2?@2" {
		t.Error(summary(p))
	}
}

func TestBrokersMixedInOneFile(t *testing.T) {
	c := newCluster(style{}).run(behind + "move2 stop1 stop2 start3 unclean3 start1 start2")
	var lines [][]byte
	for _, f := range c.files {
		lines = slices.AppendSeq(lines, bytes.Lines(f.Data))
	}
	slices.SortFunc(lines, bytes.Compare)
	c.files = fstest.MapFS{"all": {Data: bytes.Join(lines, nil)}}
	if _, p := c.analyze(t); summary(p) != "lost 1-2@3" {
		t.Error(summary(p))
	}
}

func TestClocksAndDuplicates(t *testing.T) {
	const script = replicated + "move2 write move3 move1"
	plain, p := newCluster(style{}).run(script).analyze(t)
	r, q := newCluster(style{zones: true, console: true}).run(script).analyze(t)
	if got, want := len(r.History(q)), len(plain.History(p)); got != want {
		t.Errorf("got %d events, want %d", got, want)
	}
	for i, n := range r.Nodes {
		if want := time.Duration(i) * (-330*time.Minute + 20*time.Second); (n.ClockOffset - want).Abs() > time.Second {
			t.Errorf("broker %d: got offset %v, want %v", n.ID, n.ClockOffset, want)
		}
	}
}

func TestMemoryLimitIsNoAllClear(t *testing.T) {
	c := newCluster(style{}).run(replicated + strings.Repeat("move2 move1 ", 20))
	in := newInput(Options{})
	in.maxBytes = 1000
	r, err := in.analyze(t.Context(), func(ctx context.Context, h logbundle.Handler) ([]*logbundle.File, error) {
		return logbundle.ReadFS(ctx, c.files, h)
	})
	if err != nil {
		t.Fatal(err)
	}
	if p := r.Partitions[0]; p.Verdict != Unknown || !slices.Contains(p.Gaps, gapEventLimit) {
		t.Errorf("got %+v", p)
	}
}

// The test fails if kafkalog.Event gains a field that the store does not encode.
func TestStoreKeepsEveryField(t *testing.T) {
	in := newInput(Options{})
	e := Event{stream: in.newStream(&logbundle.File{}, &source{}, unknown)}
	v := reflect.ValueOf(&e.Event).Elem()
	for i := range v.NumField() {
		switch f := v.Field(i); f.Kind() {
		case reflect.Int32, reflect.Int64:
			f.SetInt(1<<(f.Type().Bits()-2) + int64(i))
		case reflect.Uint8:
			f.SetUint(2)
		case reflect.String:
			f.SetString(v.Type().Field(i).Name)
		case reflect.Bool:
			f.SetBool(true)
		case reflect.Slice:
			f.Set(reflect.ValueOf([]int32{int32(i), -1}[:i%3]))
		default:
			f.Set(reflect.ValueOf(&kafkalog.Template{ID: "x"}))
		}
	}
	in.add(&e)
	if got := in.store.decode(in.partition(partitionKey{e.Topic, e.Partition}), nil)[0]; !reflect.DeepEqual(got.Event, e.Event) {
		t.Errorf("got %+v, want %+v", got.Event, e.Event)
	}
}

func TestPeriod(t *testing.T) {
	c := newCluster(style{}).run(incident)
	r, err := AnalyzeFS(t.Context(), c.files, Options{Since: "23:00", Until: "00:00:05.5"})
	if err != nil || r.Since.Day() != 1 || r.Until.Sub(r.Since) != time.Hour+5500*time.Millisecond {
		t.Errorf("across midnight: got %+v, %v", r, err)
	}
	c.now = c.now.Add(3 * day)
	c.run("move2")
	for want, o := range map[string]Options{
		"is not a time":    {Since: "noon"},
		"on several days":  {Until: "12:00"},
		"before it starts": {Since: "2026-03-03", Until: "2026-03-02"},
	} {
		if _, err := AnalyzeFS(t.Context(), c.files, o); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %q", err, want)
		}
	}
}
