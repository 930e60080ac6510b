package campaign

import (
	"context"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"
)

func TestSchedules(t *testing.T) {
	seen := map[string]bool{}
	for seed := range uint64(200) {
		s := Draw(seed)
		if !reflect.DeepEqual(s, Draw(seed)) {
			t.Fatalf("seed %d gives two schedules", seed)
		}
		faulty, most, points := map[int]bool{}, 0, 0
		for _, step := range s.Steps {
			seen[string(step.Action)] = true
			for _, f := range step.Faults {
				seen[string(f.Kind)] = true
				if faulty[f.Broker] == (step.Action == Inject) {
					t.Fatalf("seed %d: %s does not change b%d", seed, step, f.Broker)
				}
				if faulty[f.Broker] = true; step.Action == Restore {
					delete(faulty, f.Broker)
				}
			}
			if most = max(most, len(faulty)); step.Healthy != (len(faulty) == 0) {
				t.Fatalf("seed %d: %s has Healthy=%t with %d faults", seed, step, step.Healthy, len(faulty))
			}
			if step.Judged {
				points++
			}
		}
		unreplicated := slices.ContainsFunc(s.Topics, func(topic Topic) bool { return topic.Replicas == 1 })
		if last := s.Steps[len(s.Steps)-1]; points != Points || !last.Judged || !last.Healthy || s.Mild != (most == 1) || s.Mild == unreplicated {
			t.Fatalf("seed %d: %d points and up to %d faults in %+v", seed, points, most, s)
		}
	}
	if want := len(faultKinds) + 6; len(seen) != want {
		t.Errorf("the schedules have only %v, want %d actions and faults", seen, want)
	}
}

func TestControllerSchedules(t *testing.T) {
	seen := map[string]bool{}
	for seed := range uint64(60) {
		s := DrawControllerFault(seed)
		index := func(a Action) int { return slices.IndexFunc(s.Steps, func(step Step) bool { return step.Action == a }) }
		fault := max(index(LoseMetadata), index(RollBack))
		judged := slices.DeleteFunc(slices.Clone(s.Steps), func(step Step) bool { return !step.Judged })
		if !reflect.DeepEqual(s, DrawControllerFault(seed)) || len(judged) != Points || index(Delete) < 0 || index(Rejoin) != fault+1 ||
			(index(BackUp) >= 0) != (index(RollBack) >= 0) || index(BackUp) > fault {
			t.Fatalf("seed %d: %v", seed, s.Steps)
		}
		kind := s.Steps[fault].String()
		if before := s.Steps[fault-1]; before.Action == Inject {
			kind += before.String()
		}
		if seen[kind] = true; len(seen) != min(int(seed)+1, 6) {
			t.Fatalf("the seeds up to %d give %v", seed, seen)
		}
	}
}

func TestLedger(t *testing.T) {
	holds := func(start int64, values ...string) Replica {
		r := Replica{Start: start, Values: map[int64]string{}}
		for i, v := range values {
			r.Values[start+int64(i)] = v
		}
		return r
	}
	leads := func(r Replica) Replica { r.Leader = true; return r }
	failed := func(r Replica) Replica { r.Failed = true; return r }
	all, short := holds(0, "a", "b"), holds(0, "a")
	for _, c := range []struct {
		name   string
		audits [][]Replica
		want   Truth
	}{
		{"the leader has everything", [][]Replica{{short, leads(all)}}, Kept},
		{"only a follower has the tail", [][]Replica{{all, leads(short)}}, Lost},
		{"another record has the offset", [][]Replica{{leads(holds(0, "a", "x"))}}, Lost},
		{"retention", [][]Replica{{leads(holds(1, "b"))}}, Kept},
		{"retention, and then an empty disk", [][]Replica{{leads(holds(2))}, {leads(holds(0))}}, Kept},
		{"a loss, and then retention", [][]Replica{{leads(short)}, {leads(holds(5))}}, Lost},
		{"the records return", [][]Replica{{leads(short)}, {leads(all)}}, Kept},
		{"no leader", [][]Replica{{short, all}}, Offline},
		{"the leader's disk failed", [][]Replica{{short, failed(leads(all))}}, Stranded},
		{"no disk has the tail", [][]Replica{{short, failed(short)}}, Lost},
	} {
		var l Ledger
		l.Acknowledge(0, "a")
		l.Acknowledge(1, "b")
		var got Audit
		for _, replicas := range c.audits {
			got = l.Audit(replicas)
		}
		if got.Truth != c.want {
			t.Errorf("%s: got %+v, want %s", c.name, got, c.want)
		}
	}
	var l Ledger
	l.Acknowledge(0, "a")
	l.Acknowledge(0, "b")
	if got := l.Audit([]Replica{leads(holds(1))}); !slices.Equal(got.Missing, []int64{0}) {
		t.Errorf("retention hides a reused offset: %+v", got)
	}
}

// recordOne saves a recording of t-0 whose log gains one line at each point. The truth
// is Kept, except at the last points.
func recordOne(t *testing.T, mild bool, last ...Truth) string {
	t.Helper()
	root := t.TempDir()
	dir := filepath.Join(root, "seed")
	r := Recording{Mild: mild}
	for i, truth := range append(slices.Repeat([]Truth{Kept}, Points-len(last)), last...) {
		r.Points = append(r.Points, Point{Recovered: true, LogBytes: map[string]int64{"server.log": int64(5*i + 7)},
			Partitions: map[string]Audit{"t-0": {Truth: truth}}})
	}
	if err := os.MkdirAll(filepath.Join(dir, LogsDir), 0o777); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(dir, LogsDir, "server.log"), []byte(strings.Repeat("line\n", Points+1)), 0o666); err != nil {
		t.Fatal(err)
	}
	if err := r.Save(dir); err != nil {
		t.Fatal(err)
	}
	return root
}

func TestJudge(t *testing.T) {
	for _, c := range []struct {
		mild    bool
		truths  []Truth
		verdict string // at the last point; the earlier verdicts are right
		passed  bool
		want    string
	}{
		{true, []Truth{Kept}, cleared, true, "10 of 10 (100.0%)"},
		{true, []Truth{Kept}, "unknown", false, "9 of 10 (90.0%)"},
		{false, []Truth{Kept}, "unknown", true, "False losses: 0"},
		{false, []Truth{Kept}, calledLost, false, "FALSE LOSS"},
		{false, []Truth{Offline}, calledLost, false, "FALSE LOSS"},
		{false, []Truth{Deleted}, cleared, true, "False losses: 0"},
		{false, []Truth{Deleted}, atRisk, false, "FALSE LOSS"},
		{false, []Truth{Lost}, "unknown", true, "1 with lost records"},
		{false, []Truth{Lost}, cleared, false, "FALSE ALL-CLEAR"},
		{false, []Truth{Lost}, "", false, "FALSE ALL-CLEAR"},
		{false, []Truth{Stranded}, cleared, false, "FALSE ALL-CLEAR"},
		{false, []Truth{Lost, Kept}, calledLost, true, "False losses: 0"},
	} {
		point := 0
		validate := func(_ context.Context, logs string) (map[string]string, error) {
			point++
			text, err := os.ReadFile(filepath.Join(logs, "server.log"))
			if string(text) != strings.Repeat("line\n", point) {
				t.Errorf("point %d has the log %q", point, text)
			}
			verdict := cleared
			if point == Points {
				verdict = c.verdict
			} else if point > Points-len(c.truths) {
				verdict = calledLost
			}
			return map[string]string{"t-0": verdict}, err
		}
		report, err := Judge(t.Context(), recordOne(t, c.mild, c.truths...), t.TempDir(), validate)
		if err != nil {
			t.Fatal(err)
		}
		var text strings.Builder
		if err := report.Print(&text); err != nil || report.Passed() != c.passed || !strings.Contains(text.String(), c.want) {
			t.Errorf("%+v: passed is %t, error %v:\n%s", c, report.Passed(), err, &text)
		}
	}
}

func TestJudgeRejectsIncompleteInput(t *testing.T) {
	validate := func(context.Context, string) (map[string]string, error) { return nil, nil }
	for file, want := range map[string]string{".": "no recordings", TruthFile: "record the schedule again", "logs/server.log": "server.log"} {
		dir := recordOne(t, true)
		if err := os.RemoveAll(filepath.Join(dir, "seed", file)); err != nil {
			t.Fatal(err)
		}
		if _, err := Judge(t.Context(), dir, t.TempDir(), validate); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("without %s: got %v, want %q", file, err, want)
		}
	}
	if _, err := Command(filepath.Join(t.TempDir(), "missing"))(t.Context(), "."); err == nil {
		t.Error("a missing program gives verdicts")
	}
}
