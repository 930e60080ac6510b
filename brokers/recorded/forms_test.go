package recorded

import (
	"fmt"
	"path/filepath"
	"regexp"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"mc/internal/forensics/recording"
	"mc/internal/test/testtier"
	"mc/model/evidence"
)

// TestFormsOfARecording checks that archives and container prefixes change
// nothing that the search for a trace receives.
func TestFormsOfARecording(t *testing.T) {
	// A collector stamps a line shortly after the broker wrote it.
	stamp := func(e logEntry) string { return e.at.Add(7 * time.Millisecond).Format(time.RFC3339Nano) }
	wrapped := func(wrap func(logEntry, string) string) func(*bundle) { return func(b *bundle) { b.wrap = wrap } }
	compose := wrapped(func(e logEntry, line string) string { return fmt.Sprintf("kafka-%-5s| %s", e.node, line) })
	forms := map[string]func(*bundle){
		"tar":     func(b *bundle) { b.archive = ".tar.gz" },
		"zip":     func(b *bundle) { b.archive = ".zip" },
		"compose": compose,
		"compose-one-file": combined(compose, func(b *bundle) {
			var all []logEntry
			for _, entries := range b.logs {
				all = append(all, entries...)
			}
			b.logs = map[string][]logEntry{"compose.txt": all}
		}),
		"kubectl": wrapped(func(e logEntry, line string) string { return "[pod/" + e.node + "/kafka] " + stamp(e) + " " + line }),
		"cri":     wrapped(func(e logEntry, line string) string { return stamp(e) + " stdout F " + line }),
		"docker": wrapped(func(e logEntry, line string) string {
			return jsonText(map[string]any{"log": line + "\n", "stream": "stdout", "time": stamp(e)})
		}),
		"journald": wrapped(func(e logEntry, line string) string { return e.at.Format(time.Stamp) + " host java[812]: " + line }),
	}
	place := regexp.MustCompile(`^\S+:\d+: `)
	type content struct {
		Lines          []evidence.Line
		Set            map[string]string
		Partial, Notes []string
	}
	open := func(t *testing.T, b *bundle) content {
		r, err := recording.Open(b.write(t), evidence.Options{})
		if err != nil {
			t.Fatal(err)
		}
		return content{r.Lines, r.Set, r.Partial, r.Notes}
	}
	archives, _ := filepath.Glob("testdata/" + testtier.Pick("e11", "") + "*.tar.gz")
	for _, archive := range archives {
		name := filepath.Base(archive[:len(archive)-len(".tar.gz")])
		plain := loadBundle(t, name)
		want := open(t, plain)
		for form, apply := range forms {
			t.Run(name+"/"+form, func(t *testing.T) {
				b := plain.clone()
				apply(b)
				var options []cmp.Option
				if len(b.logs) == 1 {
					options = append(options, cmpopts.IgnoreFields(evidence.Line{}, "File", "Number"),
						cmp.Comparer(func(a, b string) bool { return place.ReplaceAllString(a, "") == place.ReplaceAllString(b, "") }))
				}
				if diff := cmp.Diff(want, open(t, b), options...); diff != "" || len(want.Lines) == 0 {
					t.Errorf("%.2000s", diff)
				}
			})
		}
	}
}
